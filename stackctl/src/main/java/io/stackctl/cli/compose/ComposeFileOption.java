package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select compose files, environment files and profiles. */
final class ComposeFileOption {
    @Option(
            names = {"-c", "--compose-file"},
            paramLabel = "FILE",
            description = "Path to a compose file, or - to read from stdin; repeat to merge several files")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "File of variables for interpolation, used instead of .env; may be repeated")
    private List<String> envFiles = new ArrayList<>();

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Also include the services of this profile; may be repeated")
    private List<String> profiles = new ArrayList<>();

    private @Nullable LocalFiles contents;

    /** Returns the same reader every time, because standard input and pipes can be read only once. */
    LocalFiles contents(CommandContext context) {
        if (contents == null) {
            contents = new LocalFiles(context.terminal().in());
        }
        return contents;
    }

    List<String> profiles() {
        return profiles;
    }

    List<String> envFiles() {
        return envFiles;
    }

    /** Returns the files as given, possibly none. */
    List<String> files() {
        return files;
    }

    boolean hasFiles() {
        return !files.isEmpty();
    }
}
