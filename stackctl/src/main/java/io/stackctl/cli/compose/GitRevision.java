package io.stackctl.cli.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the commit that is checked out in a file's work tree. It reads Git's files directly, so Git need not be
 * installed.
 */
final class GitRevision {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}([0-9a-f]{24})?");

    private GitRevision() {}

    /** Returns empty outside a work tree, before the first commit, or if Git's files cannot be read. */
    static Optional<String> of(Path file) {
        for (var directory = file.toAbsolutePath().normalize().getParent();
                directory != null;
                directory = directory.getParent()) {
            var git = directory.resolve(".git");
            if (Files.exists(git)) {
                try {
                    return commit(git);
                } catch (IOException unreadable) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> commit(Path git) throws IOException {
        var gitDirectory = Files.isDirectory(git)
                ? git
                : git.resolveSibling(Files.readString(git).strip().replaceFirst("^gitdir: ", ""));
        var head = Files.readString(gitDirectory.resolve("HEAD")).strip();
        if (!head.startsWith("ref: ")) {
            return Optional.of(head).filter(text -> COMMIT.matcher(text).matches());
        }
        var name = head.substring("ref: ".length());
        var commonDirFile = gitDirectory.resolve("commondir");
        var common = Files.exists(commonDirFile)
                ? gitDirectory.resolve(Files.readString(commonDirFile).strip())
                : gitDirectory;
        for (var directory : List.of(gitDirectory, common)) {
            if (Files.exists(directory.resolve(name))) {
                return Optional.of(Files.readString(directory.resolve(name)).strip())
                        .filter(text -> COMMIT.matcher(text).matches());
            }
        }
        return findPackedRef(common.resolve("packed-refs"), name);
    }

    private static Optional<String> findPackedRef(Path packedRefs, String name) throws IOException {
        if (!Files.exists(packedRefs)) {
            return Optional.empty();
        }
        return Files.readAllLines(packedRefs).stream()
                .filter(line -> line.endsWith(" " + name))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst();
    }
}
