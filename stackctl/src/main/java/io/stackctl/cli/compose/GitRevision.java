package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the commit that is checked out in a file's work tree. It reads Git's files directly, so Git need not be
 * installed.
 */
public final class GitRevision {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}([0-9a-f]{24})?");

    private GitRevision() {}

    /** The commit of the file. A pipeline's job without a clone still knows its commit from GitLab's or GitHub's variable. */
    static Optional<String> of(Path file, CommandContext context) {
        return of(file).or(() -> Stream.of("CI_COMMIT_SHA", "GITHUB_SHA")
                .map(name -> context.environment().getOrDefault(name, ""))
                .filter(value -> context.isPipeline() && COMMIT.matcher(value).matches())
                .findFirst());
    }

    /** The commit that a deploy from the working directory would record. */
    public static Optional<String> ofJob(CommandContext context) {
        return of(
                Path.of(context.environment()
                        .getOrDefault("COMPOSE_FILE", "compose.yaml")
                        .split(":", 2)[0]),
                context);
    }

    /** Returns empty outside a work tree, before the first commit, or if Git's files cannot be read. */
    private static Optional<String> of(Path file) {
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
