package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rejects keys of older formats that stacks do not support, and suggests a replacement for each. */
final class ForbiddenKeys {
    private static final String LIMITS_REMEDY = "set resource limits under `deploy.resources`";

    static final Map<String, String> REMEDIES = Map.of(
            "volume_driver",
            "define the volume under the top-level `volumes` with its `driver`",
            "volumes_from",
            "define a volume under the top-level `volumes` and mount it in each service",
            "pre_start",
            "deploy with `--project`, or use `x-pre-deploy`",
            "cpu_quota",
            LIMITS_REMEDY,
            "cpu_shares",
            LIMITS_REMEDY,
            "cpuset",
            LIMITS_REMEDY,
            "memswap_limit",
            LIMITS_REMEDY);

    /** Keys that {@code docker stack} rejects but stackctl accepts, each with the suggested replacement. */
    private static final Map<String, String> DOCKER_REMEDIES =
            Map.of("extends", "define the service in full, or use a YAML anchor and `<<`", "mem_limit", LIMITS_REMEDY);

    private ForbiddenKeys() {}

    /** Reports each forbidden key and returns the file without them. */
    static Yaml.Mapping check(Yaml.Mapping file, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        List<YamlPath> found = new ArrayList<>();
        file.get("services")
                .flatMap(ValueReader::asMapping)
                .ifPresent(services -> services.entries()
                        .forEach((name, service) -> ValueReader.asMapping(service.value())
                                .ifPresent(mapping -> mapping.entries().forEach((key, entry) -> {
                                    Optional<String> remedy = remedy(key, dialect);
                                    if (remedy.isPresent()) {
                                        String message = "`" + key + "` is not supported in a stack";
                                        diagnostics.add(
                                                Diagnostic.at(entry.key().span(), Code.FORBIDDEN_KEY, message)
                                                        .withLabel(remedy.get()));
                                        found.add(YamlPath.of("services", name, key));
                                    }
                                }))));
        return (Yaml.Mapping) Pruner.without(file, found);
    }

    private static Optional<String> remedy(String key, ComposeDialect dialect) {
        Optional<String> remedy = Optional.ofNullable(REMEDIES.get(key));
        if (dialect == ComposeDialect.PROJECT) {
            return remedy.filter(_ -> key.equals("volume_driver"));
        }
        return dialect != ComposeDialect.DOCKER_STACK
                ? remedy
                : remedy.or(() -> Optional.ofNullable(DOCKER_REMEDIES.get(key)));
    }
}
