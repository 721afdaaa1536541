package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.compose.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the files of a deploy so that every checkout agrees: relative to the project, and empty if they are temporary. */
final class InputNames {
    /** A name from {@code mktemp}, or one with a build number or a commit hash. */
    private static final Pattern GENERATED = Pattern.compile(
            "(^|/)\\.?tmp\\.?[A-Za-z0-9_]{8,}|[0-9]{5}|(?<![A-Za-z0-9])(?=[a-f]{0,39}[0-9])[0-9a-f]{7,40}(?![A-Za-z0-9])");

    private final List<Path> temporaryDirectories;
    private final Path project;

    /** {@code mainFile} is as given on the command line. */
    InputNames(String mainFile, Map<String, String> environment) {
        this.temporaryDirectories = Stream.of(
                        "/tmp", "/var/tmp", environment.get("TMPDIR"), environment.get("RUNNER_TEMP"))
                .filter(Objects::nonNull)
                .filter(directory -> directory.startsWith("/"))
                .map(InputNames::absolute)
                .toList();
        boolean inProject = !isStream(mainFile) && !isLoose(absolute(mainFile));
        this.project = inProject ? absolute(mainFile).resolveSibling("") : absolute("");
    }

    String of(String path) {
        if (isStream(path)) {
            return "";
        }
        Path file = absolute(path);
        String name = project.relativize(file).toString();
        return isLoose(file)
                        || isInOtherTemporaryDirectory(file)
                        || GENERATED.matcher(name).find()
                ? ""
                : name;
    }

    /** The first file also shows its directory, because each environment may have one with the same file names. */
    String ofMainFile(String path) {
        String name = of(path);
        return name.isEmpty() || isInGeneratedDirectory()
                ? name
                : directoryInRepository()
                        .map(directory -> Path.of("/", directory, name).toString())
                        .orElseGet(() -> root().relativize(absolute(path)).toString());
    }

    boolean isInGeneratedDirectory() {
        return GENERATED
                .matcher(directoryInRepository()
                        .orElseGet(() -> root().relativize(project).toString()))
                .find();
    }

    /** The name that a project gets from this directory. */
    String projectName() {
        return ComposeInput.nameOfDirectory(String.valueOf(project.getFileName()));
    }

    Optional<String> directoryInRepository() {
        return GitClone.pathOf(project);
    }

    /** The name by which a later command finds the file again; empty if it is temporary, or outside the project. */
    Optional<String> remembered(String path) {
        return Optional.of(path)
                .filter(_ -> !of(path).isEmpty())
                .map(InputNames::absolute)
                .filter(file -> file.startsWith(root()))
                .map(file -> root().relativize(file).toString());
    }

    /** Files may be beside the first one, or in the working directory above it. */
    private Path root() {
        return project.startsWith(absolute("")) ? absolute("") : project;
    }

    /** {@code name} comes from the cluster, so it may be no valid path here. */
    boolean exists(String name) {
        try {
            Path base = !name.startsWith("/")
                    ? project
                    : project.resolve(
                                    Path.of(directoryInRepository().orElse("")).relativize(Path.of("")))
                            .normalize();
            return !name.isEmpty()
                    && Stream.of(base, root())
                            .anyMatch(directory ->
                                    java.nio.file.Files.exists(directory.resolve(name.replaceFirst("^/", ""))));
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private static boolean isStream(String path) {
        return path.equals(Files.STANDARD_INPUT)
                || Stream.of("/dev/stdin", "/dev/fd/", "/proc/").anyMatch(path::startsWith);
    }

    private boolean isLoose(Path file) {
        return temporaryDirectories.contains(file.resolveSibling(""));
    }

    /** A checkout in a temporary directory has ordinary files. */
    private boolean isInOtherTemporaryDirectory(Path file) {
        return temporaryDirectories.stream()
                .filter(file::startsWith)
                .anyMatch(root ->
                        !project.startsWith(root.resolve(root.relativize(file).getName(0))));
    }

    private static Path absolute(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }
}
