package io.stackctl.cli.registry;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.wire.LoginSource;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the Docker CLI's registry credential settings from the user's config.json, or from an environment variable that
 * takes precedence.
 */
final class DockerConfig {
    /** Holds the same JSON as config.json. CI pipelines commonly set it. */
    static final String VARIABLE = LoginSource.VARIABLE;

    /** Hostnames of Docker Hub. Docker normalizes all of them to the first. */
    private static final List<String> HUB_HOSTS = List.of("index.docker.io", "docker.io", "registry-1.docker.io");

    private final Optional<Yaml.Mapping> root;

    private DockerConfig(Optional<Yaml.Mapping> root) {
        this.root = root;
    }

    /**
     * Reads config.json from {@code DOCKER_CONFIG} or the home directory. The result is empty if the file does not
     * exist or, as in Docker, is blank or {@code null}.
     */
    static DockerConfig of(Map<String, String> environment) throws CommandException {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home", "/root"));
        String directory = environment.getOrDefault("DOCKER_CONFIG", "");
        Path path = Path.of(directory.isEmpty() ? home + "/.docker" : directory, "config.json");
        if (!Files.exists(path)) {
            return new DockerConfig(Optional.empty());
        }
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(path);
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + path + ": " + FileErrors.reason(failure));
        }
        // JSON allows tabs around the object, but YAML does not.
        String text = new String(bytes, StandardCharsets.UTF_8)
                .replaceFirst("^\uFEFF", "")
                .strip();
        if (text.isEmpty() || text.equals("null")) {
            return new DockerConfig(Optional.empty());
        }
        var root = json(bytes).or(() -> json(text.getBytes(StandardCharsets.UTF_8)));
        if (root.isEmpty()) {
            throw CommandException.error(
                    "cannot read " + path + ": not a JSON object; correct the file, or delete it and run docker login");
        }
        return new DockerConfig(root);
    }

    /** Reads the environment variable. The result is empty if it is not set. */
    static DockerConfig ofVariable(CommandContext context) {
        String json = context.environment().getOrDefault(VARIABLE, "").strip();
        var root = json.isEmpty() ? Optional.<Yaml.Mapping>empty() : json(json.getBytes(StandardCharsets.UTF_8));
        if (root.isEmpty() && !json.isEmpty()) {
            context.printNotice("WARNING: ignoring " + VARIABLE
                    + ": it must be a JSON object in the format of Docker's config.json");
        }
        return new DockerConfig(root);
    }

    /**
     * Parses a JSON object with the YAML reader, since JSON is valid YAML. Parse errors are not reported, because they
     * could quote passwords.
     */
    static Optional<Yaml.Mapping> json(byte[] bytes) {
        var document = YamlReader.read(0, "json", bytes);
        return document.problems().isEmpty() ? document.root().flatMap(DockerConfig::mapping) : Optional.empty();
    }

    /** Returns the name of the registry's credential helper, without the {@code docker-credential-} prefix. */
    Optional<String> helper(String server) {
        return root.flatMap(file -> mapping(file, "credHelpers"))
                .flatMap(helpers -> text(helpers, server))
                .or(() -> root.flatMap(file -> text(file, "credsStore")))
                .filter(name -> !name.isEmpty());
    }

    /** Returns the credentials stored in the file itself, under the registry's name or one of its URLs. */
    Optional<RegistryAuth> credentials(String server) {
        return root.flatMap(file -> mapping(file, "auths"))
                .flatMap(auths -> mapping(auths, server).or(() -> byHost(auths, server)))
                .map(DockerConfig::credentials)
                .filter(credentials -> !credentials.isEmpty());
    }

    private static Optional<Yaml.Mapping> byHost(Yaml.Mapping auths, String server) {
        return auths.entries().values().stream()
                .filter(entry -> host(entry.key().name()).equals(host(server)))
                .findFirst()
                .flatMap(entry -> mapping(entry.value()));
    }

    private static String host(String address) {
        String bare = address.replaceFirst("^https?://", "");
        int slash = bare.indexOf('/');
        String name = slash < 0 ? bare : bare.substring(0, slash);
        return HUB_HOSTS.contains(name) ? HUB_HOSTS.getFirst() : name;
    }

    /** Docker stores {@code user:password} in base64. */
    private static RegistryAuth credentials(Yaml.Mapping entry) {
        String pair = text(entry, "auth").flatMap(DockerConfig::decoded).orElse("");
        int colon = pair.indexOf(':');
        return new RegistryAuth(
                colon < 0 ? text(entry, "username").orElse("") : pair.substring(0, colon),
                colon < 0 ? text(entry, "password").orElse("") : pair.substring(colon + 1),
                text(entry, "identitytoken").orElse(""),
                text(entry, "registrytoken").orElse(""));
    }

    private static Optional<String> decoded(String auth) {
        try {
            return Optional.of(new String(Base64.getDecoder().decode(auth), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static Optional<Yaml.Mapping> mapping(Yaml yaml) {
        return yaml instanceof Yaml.Mapping mapping ? Optional.of(mapping) : Optional.empty();
    }

    private static Optional<Yaml.Mapping> mapping(Yaml.Mapping parent, String key) {
        return parent.get(key).flatMap(DockerConfig::mapping);
    }

    static Optional<String> text(Yaml.Mapping parent, String key) {
        return parent.get(key)
                .flatMap(value ->
                        value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text(var text)
                                ? Optional.of(text)
                                : Optional.empty());
    }
}
