package io.stackctl.cli;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs several commands in one process so that one AOT cache covers them all; the JVM trains a cache on a single run.
 * Used by {@code packaging/train}, which names the command file in the system property {@value #PROPERTY}.
 */
final class TrainingRun {
    static final String PROPERTY = "stackctl.training";

    private TrainingRun() {}

    /**
     * Runs each line of the file as a command. Arguments are separated by spaces.
     *
     * @return the exit code of the first command that failed, or 0
     */
    static int run(CommandContext context, Path commandFile) throws IOException {
        int exitCode = ExitCode.SUCCESS.number();
        for (var line : Files.readAllLines(commandFile)) {
            int code = Stackctl.run(context, line.strip().split(" +"));
            exitCode = exitCode == ExitCode.SUCCESS.number() ? code : exitCode;
        }
        return exitCode;
    }
}
