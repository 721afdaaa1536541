package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindSource.Origin;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a bound file gets a volume of its own, which keeps what tasks write to it. */
final class SingleFiles {
    private SingleFiles() {}

    /** What the project sends to a file's volume. */
    enum Content {
        /** An empty file, which never replaces what the volume has. */
        EMPTY,
        LOCAL_FILE
    }

    /** Classifies a path without a volume. Returns empty if it is not a file or needs no volume. */
    static Optional<Content> ofNewPath(BindSource source) throws BindProblem {
        if (source.origin() == Origin.ABSOLUTE || !isFile(source)) {
            return Optional.empty();
        }
        Optional<String> choice = source.explicitBindMode();
        if (choice.isPresent()) {
            return explicit(choice.get());
        }
        if (!source.writable() || source.origin() == Origin.HOME) {
            return Optional.empty();
        }
        if (isState(source.path())) {
            // Local state may be a developer's test data, so the user must choose whether to send it.
            return source.path().toFile().length() == 0 ? Optional.of(Content.EMPTY) : Optional.empty();
        }
        return Optional.of(Content.LOCAL_FILE);
    }

    /**
     * Whether the source may be an SQLite database whose journal would be in a container's own file system, which no
     * restart keeps. {@code x-bind} states that the file alone is enough.
     */
    static boolean losesJournal(BindSource source, List<ServiceSpec> users) {
        return source.origin() == Origin.PROJECT
                && PathHints.isNamedLikeDatabase(source.path())
                && isFile(source)
                && isState(source.path())
                && Stream.of("data", "sync", "upload", "node").noneMatch(source::hasExplicitBindMode)
                && writableTargets(source)
                        .anyMatch(target -> users.stream().noneMatch(user -> keepsDirectoryOf(target, user)));
    }

    private static boolean keepsDirectoryOf(Path file, ServiceSpec service) {
        return service.container().mounts().stream()
                .filter(mount -> !mount.readOnly() && !(mount instanceof MountSpec.Tmpfs))
                .map(mount -> Path.of(mount.target()).normalize())
                .anyMatch(directory -> file.startsWith(directory) && !file.equals(directory));
    }

    private static Stream<Path> writableTargets(BindSource source) {
        return source.mounts().stream()
                .filter(mount -> !mount.readOnly())
                .map(mount -> Path.of(mount.target()).normalize());
    }

    /** Classifies a file that has a volume. {@code boundDirectly} is false if only a directory around it is bound. */
    static Content ofExistingVolume(BindSource source, boolean boundDirectly) throws BindProblem {
        if (!boundDirectly) {
            return Content.EMPTY;
        }
        if (Files.isDirectory(source.path())) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` is a directory here, but an earlier deploy stored it as a file",
                    "replace the directory with a file, or give it another name");
        }
        boolean isSent = source.origin() == Origin.PROJECT
                && Files.exists(source.path())
                && !isState(source.path())
                && !PathHints.isBinaryDatabase(source.path());
        return source.explicitBindMode()
                .flatMap(SingleFiles::explicit)
                .orElse(isSent ? Content.LOCAL_FILE : Content.EMPTY);
    }

    /**
     * The mode of an empty file. It must not depend on the client, and the image's user is unknown. Traefik refuses a
     * certificate store that others can read.
     */
    static int emptyFileMode(Path path) {
        return PathHints.name(path).equals("acme.json") ? 0600 : 0666;
    }

    private static Optional<Content> explicit(String choice) {
        return switch (choice) {
            case "data" -> Optional.of(Content.EMPTY);
            case "sync" -> Optional.of(Content.LOCAL_FILE);
            default -> Optional.empty();
        };
    }

    /** Git usually ignores state files, so a fresh checkout lacks them. */
    private static boolean isFile(BindSource source) {
        Path path = source.path();
        if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            return isState(path)
                    && targetsAreFiles(source)
                    && (source.isCreatedIfMissing() || source.hasExplicitBindMode("data"));
        }
        return Files.isRegularFile(path);
    }

    /** Guesses from the local path whether a volume with unknown labels replaces a file. */
    static boolean looksLikeFile(BindSource source, boolean boundDirectly) {
        Path path = source.path();
        if (Files.exists(path)) {
            return Files.isRegularFile(path);
        }
        return PathHints.isNamedLikeFile(path) || (isState(path) && (!boundDirectly || targetsAreFiles(source)));
    }

    private static boolean targetsAreFiles(BindSource source) {
        return source.mounts().stream()
                .allMatch(mount -> PathHints.name(Path.of(mount.target())).contains("."));
    }

    static boolean isState(Path path) {
        return PathHints.isStateFile(path) || PathHints.name(path).endsWith(".log");
    }
}
