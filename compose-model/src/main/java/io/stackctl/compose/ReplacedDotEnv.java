package io.stackctl.compose;

import io.stackctl.cluster.DeployInput;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds services that would get a value from {@code env_file: .env} although {@code --env-file} gives the variable
 * another. That option only affects interpolation, so staging would run with production's passwords.
 */
public final class ReplacedDotEnv {
    private static final int SHOWN_NAMES = 5;

    /** The settings, besides the entries of {@code environment}, through which a program gets its passwords. */
    private static final Set<String> PROGRAM_SETTINGS =
            Set.of("command", "entrypoint", "healthcheck", "secrets", "configs");

    private ReplacedDotEnv() {}

    /**
     * Returns an error for each such {@code env_file}. The errors contain no value.
     *
     * @param environment the variables of the shell and of the env files that the user named
     */
    public static Diagnostics check(
            ComposeLoader.Loaded loaded, List<String> composeFiles, Environment environment, Files files) {
        String path = EnvironmentFiles.defaultPath(composeFiles, files);
        if (loaded.file().isEmpty() || !(files.read(path) instanceof Files.Content.Found content)) {
            return Diagnostics.none();
        }
        ComposeFile file = loaded.file().get();
        Map<String, String> replaced = replacedValues(path, content, environment);
        replaced.keySet().removeAll(deploymentVariables(file, loaded.inputs()));

        var namesByItem = new TreeMap<Span, SortedSet<String>>();
        for (Service service : file.services().values()) {
            var trace = new ServiceTrace(loaded.inputs());
            var _ = trace.trace(service.name());
            trace.envFiles().forEach((name, item) -> {
                Optional<String> value = service.command().environment().getOrDefault(name, Optional.empty());
                if (item.path().equals(path)
                        && replaced.containsKey(name)
                        && value.isPresent()
                        && !value.equals(environment.get(name))) {
                    namesByItem
                            .computeIfAbsent(item.span(), _ -> new TreeSet<>())
                            .add(name);
                }
            });
        }
        return new Diagnostics(namesByItem.entrySet().stream()
                .map(entry -> error(entry.getKey(), entry.getValue()))
                .toList());
    }

    /** Returns the entries of {@code .env} to which another env file gives a different value. */
    private static Map<String, String> replacedValues(
            String path, Files.Content.Found content, Environment environment) {
        var values = new HashMap<String, String>();
        DotEnv.parse(0, path, content.bytes(), environment::get)
                .lines()
                .forEach(line -> values.put(line.name(), line.value()));
        values.entrySet()
                .removeIf(entry -> entry.getKey().startsWith("COMPOSE_")
                        || environment
                                .variable(entry.getKey())
                                .filter(other -> !other.file().orElse(path).equals(path))
                                .filter(other -> !other.value().equals(entry.getValue()))
                                .isEmpty());
        return values;
    }

    /** Returns the variables that choose an image, a port or the like. For those, interpolation is what the user wants. */
    private static Set<String> deploymentVariables(ComposeFile file, InputTrace inputs) {
        var names = new HashSet<String>();
        for (String service : file.services().keySet()) {
            inputs.of(service).forEach((setting, uses) -> {
                if (!setting.startsWith("environment ") && !PROGRAM_SETTINGS.contains(setting)) {
                    uses.stream()
                            .filter(use -> use.kind() == DeployInput.Kind.VARIABLE)
                            .forEach(use -> names.add(use.name()));
                }
            });
        }
        return names;
    }

    private static Diagnostic error(Span item, SortedSet<String> names) {
        String listed =
                names.stream().limit(SHOWN_NAMES).map(name -> "`" + name + "`").collect(Collectors.joining(", "));
        String more = names.size() > SHOWN_NAMES ? " and " + (names.size() - SHOWN_NAMES) + " more" : "";
        return Diagnostic.at(
                        item,
                        Code.REPLACED_DOT_ENV,
                        "the service would get " + listed + more + " from `.env`, not from `--env-file`")
                .withLabel(
                        "write `${ENV_FILE:-.env}` here, and set `ENV_FILE` in the other env file to that file's path");
    }
}
