package io.stackctl.cli.compose;

import io.stackctl.cli.client.connection.Programs;
import io.stackctl.template.TerminalText;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Reads the first line of a commit's message. Unlike the commit's ID, it may be compressed in a pack, so this needs Git. */
final class CommitSubject {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_COMMIT_BYTES = 64 << 10;
    private static final int MAX_LENGTH = 200;

    private CommitSubject() {}

    /** Empty if Git is not installed, or the directory's repository lacks the commit. */
    static Optional<String> of(String commit, Path directory, Map<String, String> environment)
            throws InterruptedException {
        var git = new Program(List.of(Programs.find("git", environment), "cat-file", "commit", commit));
        // A partial clone would otherwise fetch a missing commit, with the programs that its configuration names.
        git.environment().put("GIT_ALLOW_PROTOCOL", "none");
        try {
            Program.Result result =
                    git.directory(directory).input("").errors(Redirect.DISCARD).run(TIMEOUT, MAX_COMMIT_BYTES);
            return result.output()
                    .excerpt()
                    .lines()
                    .dropWhile(header -> !header.isEmpty())
                    .filter(line -> !line.isBlank())
                    .findFirst()
                    .map(subject -> TerminalText.shorten(subject.strip(), MAX_LENGTH));
        } catch (IOException | TimeoutException _) {
            return Optional.empty();
        }
    }
}
