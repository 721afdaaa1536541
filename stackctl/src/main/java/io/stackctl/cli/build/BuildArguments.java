package io.stackctl.cli.build;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.Located;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Translates a compose {@code build} section into the options of {@code docker build}. Secret values are passed in
 * environment variables, not on the command line.
 */
final class BuildArguments {
    /**
     * The names of build arguments that are passed in environment variables. Others stay on the command line, because a
     * variable such as PATH would affect the Docker CLI itself.
     */
    private static final Pattern SENSITIVE = Pattern.compile(
            "(?i)(?!(DOCKER|BUILDX|BUILDKIT|SSH|LD|DYLD)_)\\w*(AUTH|CREDENTIAL|KEY|PASS|SECRET|TOKEN)\\w*");

    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/@:\\s]*:[^/@\\s]+@");

    private final List<String> options = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    /**
     * Collects the options, which end with the build context.
     *
     * @param secrets the file's top-level secrets
     * @param imageOf gives the local name of the image that a service builds
     */
    BuildArguments(Build build, Map<String, FileObject> secrets, UnaryOperator<String> imageOf) {
        var context = build.context().value();
        if (build.inline().isPresent()) {
            add("file", "-");
        }
        build.dockerfile()
                .map(Located::value)
                .ifPresent(file -> add(
                        "file",
                        Build.isRemote(context)
                                ? file
                                : Path.of(context).resolve(file).toString()));
        build.target().ifPresent(target -> add("target", target));
        build.arguments().forEach(this::argument);
        build.secrets()
                .forEach(use -> Optional.ofNullable(secrets.get(use.source().value()))
                        .ifPresent(secret ->
                                secret(use.target().orElse(use.source()).value(), secret)));
        build.contexts()
                .forEach((name, location) -> add(
                        "build-context",
                        name + "="
                                + (location.startsWith(Build.SERVICE_CONTEXT)
                                        ? "docker-image://"
                                                + imageOf.apply(location.substring(Build.SERVICE_CONTEXT.length()))
                                        : location)));
        addOptions(build.options());
        options.addAll(List.of("--", context));
    }

    List<String> options() {
        return List.copyOf(options);
    }

    /** The environment variables that the options refer to. */
    Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    static boolean isSecret(String name, String value) {
        return SENSITIVE.matcher(name).matches()
                || URL_WITH_PASSWORD.matcher(value).find();
    }

    private void argument(String name, String value) {
        boolean password = URL_WITH_PASSWORD.matcher(value).find()
                && name.matches("(?i)(?!(DOCKER|BUILDX|BUILDKIT|LD|DYLD)_|PATH$|HOME$)\\w+");
        if (password || SENSITIVE.matcher(name).matches()) {
            variables.put(name, value);
            add("build-arg", name);
        } else {
            add("build-arg", name + "=" + value);
        }
    }

    private void secret(String id, FileObject secret) {
        if (secret.file().isPresent()) {
            add(
                    "secret",
                    csvField("id=" + id) + ",type=file,"
                            + csvField("src=" + secret.file().get().value()));
            return;
        }
        // The value may come from .env, which the Docker CLI does not read, so pass it in a generated environment
        // variable.
        var variable = "STACKCTL_BUILD_SECRET_" + variables.size();
        variables.put(variable, secret.content().map(Located::value).orElse(""));
        add("secret", csvField("id=" + id) + ",type=env,env=" + variable);
    }

    /** Quotes a field if needed, because docker parses the value of {@code --secret} as CSV. */
    private static String csvField(String text) {
        return text.contains(",") || text.contains("\"") ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
    }

    private void addOptions(Build.Options buildOptions) {
        buildOptions.labels().forEach((name, value) -> add("label", name + "=" + value));
        buildOptions.network().ifPresent(network -> add("network", network));
        buildOptions.extraHosts().forEach(host -> add("add-host", host));
        buildOptions.ssh().forEach(agent -> add("ssh", agent));
        buildOptions.cacheFrom().forEach(cache -> add("cache-from", cache));
        buildOptions.cacheTo().forEach(cache -> add("cache-to", cache));
        buildOptions.sharedMemory().ifPresent(size -> add("shm-size", size));
        if (buildOptions.noCache()) {
            options.add("--no-cache");
        }
        if (buildOptions.pull()) {
            options.add("--pull");
        }
    }

    /** Adds the option and its value as one argument, so that docker cannot mistake the value for an option. */
    private void add(String option, String value) {
        options.add("--" + option + "=" + value);
    }
}
