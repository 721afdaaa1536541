package io.stackctl.cli.compose;

import io.stackctl.compose.Environment;
import io.stackctl.compose.EnvironmentFiles;
import io.stackctl.compose.Files;
import io.stackctl.compose.ProjectFiles;
import io.stackctl.diagnostic.Diagnostics;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The compose files of a project and its variables, which Compose finds together because each can select the other. */
record ProjectEnvironment(List<String> fileNames, EnvironmentFiles.Read variables, boolean hasFoundOverride) {
    private static final Set<String> TRUE = Set.of("1", "t", "true");

    /**
     * The shell takes precedence over env files. Unless files are named, the working directory's {@code .env} takes
     * precedence over the one beside the compose file.
     */
    static ProjectEnvironment find(
            List<String> composeFiles, List<String> envFiles, Map<String, String> shell, Files files) {
        var process = new HashMap<>(shell);
        process.putIfAbsent("PWD", files.workingDirectory());
        boolean disabled = envFiles.isEmpty()
                && TRUE.contains(
                        shell.getOrDefault("COMPOSE_DISABLE_ENV_FILE", "").toLowerCase(Locale.ROOT));
        var first = disabled
                ? new EnvironmentFiles.Read(Environment.of(process), Diagnostics.none(), List.of())
                : EnvironmentFiles.read(composeFiles, envFiles, Environment.of(process), files);
        if (!composeFiles.isEmpty()) {
            return new ProjectEnvironment(composeFiles, first, false);
        }
        var found = ProjectFiles.find(first.environment(), files);
        boolean hasFoundOverride = found.size() > 1
                && first.environment().get("COMPOSE_FILE").orElse("").isEmpty();
        if (disabled || !envFiles.isEmpty() || found.isEmpty() || isInWorkingDirectory(found.getFirst(), files)) {
            return new ProjectEnvironment(found, first, hasFoundOverride);
        }
        var second = EnvironmentFiles.read(found, List.of(), first.environment(), files);
        return new ProjectEnvironment(
                found,
                new EnvironmentFiles.Read(
                        second.environment(),
                        first.diagnostics().and(second.diagnostics()),
                        Stream.concat(first.paths().stream(), second.paths().stream())
                                .toList()),
                hasFoundOverride);
    }

    private static boolean isInWorkingDirectory(String file, Files files) {
        var directory = Path.of(files.workingDirectory());
        return directory.equals(directory.resolve(file).normalize().getParent());
    }
}
