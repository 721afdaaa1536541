package io.stackctl.compose;

import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/** Finds the compose files of a project when the command line names none, as {@code docker compose} does. */
public final class ProjectFiles {
    /** The standard file names, in order of preference. */
    private static final List<String> MAIN =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    private static final List<String> OVERRIDES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    private ProjectFiles() {}

    /**
     * Returns the files that {@code COMPOSE_FILE} lists. Without that variable, returns the standard file and its
     * override file in the nearest directory that has one, starting at the working directory.
     *
     * @param environment the variables of the process and of the working directory's {@code .env}
     * @return empty if there is no project
     */
    public static List<String> find(Environment environment, Files files) {
        Optional<String> listed = environment.get("COMPOSE_FILE").filter(list -> !list.isEmpty());
        if (listed.isPresent()) {
            String separator = environment
                    .get("COMPOSE_PATH_SEPARATOR")
                    .filter(text -> !text.isEmpty())
                    .orElse(":");
            return List.of(listed.get().split(Pattern.quote(separator), -1));
        }
        String directory = files.workingDirectory();
        for (String prefix = ""; ; prefix += "../") {
            List<String> found = new ArrayList<>();
            firstExisting(MAIN, prefix, files).ifPresent(found::add);
            if (!found.isEmpty()) {
                firstExisting(OVERRIDES, prefix, files).ifPresent(found::add);
                return List.copyOf(found);
            }
            String parent = PathNames.parent(directory);
            if (parent.equals(directory)) {
                return List.of();
            }
            directory = parent;
        }
    }

    /**
     * Returns the project's name: {@code COMPOSE_PROJECT_NAME}, or else the last top-level {@code name:} in the files,
     * or else the name of the first file's directory. Errors elsewhere in the files, such as a missing variable, do not
     * matter.
     *
     * @param names the compose files, at least one
     * @return empty if a file or the name in it cannot be read, or if the name has no usable character
     */
    public static Optional<String> name(List<String> names, Environment environment, Files files) {
        Optional<String> chosen = environment.get("COMPOSE_PROJECT_NAME").filter(name -> !name.isEmpty());
        if (chosen.isPresent()) {
            return chosen;
        }
        Diagnostics.Collector diagnostics = new Diagnostics.Collector();
        ComposeReader reader = new ComposeReader(files, ComposeDialect.PROJECT, diagnostics);
        List<String> paths = names.stream()
                .flatMap(name -> Arrays.stream(name.split(",", -1)))
                .map(name -> PathNames.resolve(files.workingDirectory(), name))
                .toList();
        String directory = PathNames.parent(paths.getFirst());
        String name = directory.substring(directory.lastIndexOf('/') + 1);
        Interpolator interpolator = new Interpolator(environment, ComposeDialect.PROJECT, diagnostics);
        for (String path : paths) {
            Optional<Yaml> declared = reader.read(0, path, path, !path.equals(paths.getFirst()))
                    .flatMap(file -> file.root().get("name"));
            if (declared.map(interpolator::interpolate).orElse(null) instanceof Yaml.Scalar scalar
                    && scalar.value() instanceof ScalarValue.Text(var text)
                    && !text.isEmpty()) {
                name = text;
            }
        }
        return Optional.of(name.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_-]", "")
                        .replaceFirst("^[_-]+", ""))
                .filter(usable ->
                        !usable.isEmpty() && !diagnostics.toDiagnostics().hasErrors());
    }

    /**
     * Returns the profiles of every service in the files, active or not, by the service's name in the stack. Errors in the
     * files are ignored, so the result is complete only for files that load.
     */
    public static SortedMap<String, List<String>> serviceProfiles(
            List<String> names, Environment environment, Files files) {
        return ComposeLoader.serviceProfiles(names, environment, files);
    }

    private static Optional<String> firstExisting(List<String> names, String prefix, Files files) {
        return names.stream()
                .map(name -> prefix + name)
                .filter(name ->
                        files.read(PathNames.resolve(files.workingDirectory(), name)) instanceof Files.Content.Found)
                .findFirst();
    }
}
