package io.stackctl.node.volume.files;

import io.stackctl.node.io.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs GNU tar. Java's file API and tar libraries cannot preserve holes in sparse files, device nodes, extended
 * attributes outside the {@code user} namespace, or names that are not UTF-8.
 */
final class Tar {
    /**
     * ACLs are copied as extended attributes, which keeps their IDs numeric. SELinux labels are excluded because they
     * are specific to the host, and macOS attributes because Linux cannot store them.
     */
    private static final List<String> BASE_COMMAND = List.of(
            "tar",
            "--file=-",
            "--blocking-factor=128",
            "--numeric-owner",
            "--xattrs",
            "--xattrs-include=*",
            "--xattrs-exclude=security.selinux",
            "--xattrs-exclude=com.apple.*");

    private Tar() {}

    static ChildProcess create(Path directory) throws IOException {
        return ChildProcess.startWithOutput(
                command(directory, "--create", "--format=posix", "--sparse", "--warning=no-file-ignored", "."));
    }

    /**
     * Starts to extract an archive from stdin. The directory must be empty, and inaccessible to other users. Then
     * nothing is written outside it: tar strips a leading slash, rejects names with {@code ..}, and creates symbolic
     * links that point outside it only after all files.
     */
    static ChildProcess extract(Path directory) throws IOException {
        return ChildProcess.start(command(
                directory,
                "--extract",
                "--same-owner",
                "--same-permissions",
                "--read-full-records",
                "--block-number",
                "--warning=no-timestamp",
                "--warning=no-unknown-keyword"));
    }

    /**
     * Checks tar's messages as well as its exit code, because tar exits with 0 even if it drops an attribute or the
     * archive is truncated between two files.
     */
    static void checkExtraction(ChildProcess.Result result) throws IOException {
        if (result.code() != 0 || result.messages().contains(": Cannot ")) {
            throw new IOException("cannot extract the archive: " + result.summary());
        }
        if (result.messages().lines().noneMatch(line -> line.matches("block [0-9]+: \\*\\* Block of NULs \\*\\*"))) {
            throw new IOException("the archive is empty or truncated: it has no end-of-archive marker");
        }
    }

    private static List<String> command(Path directory, String... arguments) {
        return Stream.of(BASE_COMMAND, List.of("--directory=" + directory), List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }
}
