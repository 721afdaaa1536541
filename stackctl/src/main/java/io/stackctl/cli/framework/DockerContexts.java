package io.stackctl.cli.framework;

import io.stackctl.text.Sha256;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the contexts that the Docker CLI has stored. */
final class DockerContexts {
    private DockerContexts() {}

    /** Returns the address of the context's engine; empty if the context cannot be read. */
    static Optional<String> endpoint(Map<String, String> environment, String name) {
        var configured = environment.getOrDefault("DOCKER_CONFIG", "");
        var directory = configured.isEmpty() ? environment.getOrDefault("HOME", "") + "/.docker" : configured;
        try {
            var id = Sha256.of(name.getBytes(StandardCharsets.UTF_8));
            var file = Path.of(directory, "contexts", "meta", HexFormat.of().formatHex(id), "meta.json");
            Optional<Yaml> value =
                    YamlReader.read(0, "json", Files.readAllBytes(file)).root();
            for (var key : List.of("Endpoints", "docker", "Host")) {
                value = value.flatMap(
                        parent -> parent instanceof Yaml.Mapping mapping ? mapping.get(key) : Optional.empty());
            }
            return value.flatMap(
                    host -> host instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text(var text)
                            ? Optional.of(text)
                            : Optional.empty());
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
