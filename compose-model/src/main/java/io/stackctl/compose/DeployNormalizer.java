package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** Normalizes {@code deploy} to long syntax. */
final class DeployNormalizer {
    private static final ValueNormalizer ROLLOUT = Normalizers.mapping(Map.of(
            "delay", Normalizers::nonZeroDuration,
            "failure_action", Normalizers::text,
            "max_failure_ratio", Normalizers::ratio,
            "monitor", Normalizers::nonZeroDuration,
            "order", Normalizers::text,
            "parallelism", Normalizers::count));

    private static final ValueNormalizer RESTART = Normalizers.mapping(Map.of(
            "condition", Normalizers::text,
            "delay", Normalizers::duration,
            "max_attempts", Normalizers::count,
            "window", Normalizers::duration));

    private static final ValueNormalizer PLACEMENT = Normalizers.nonEmptyMapping(Map.of(
            "constraints", Normalizers::texts,
            "max_replicas_per_node", Normalizers::nonZeroNumber,
            "preferences", Normalizers.list(Normalizers.mapping(Map.of("spread", Normalizers::text)))));

    private static final ValueNormalizer DISCRETE =
            Normalizers.mapping(Map.of("kind", Normalizers::text, "value", Normalizers::number));

    private static final ValueNormalizer GENERIC_RESOURCE =
            Normalizers.mapping(Map.of("discrete_resource_spec", DeployNormalizer::discrete));

    private static final ValueNormalizer RESOURCES = Normalizers.nonEmptyMapping(Map.of(
            "limits",
            Normalizers.mapping(
                    Map.of("cpus", Normalizers::text, "memory", Normalizers::size, "pids", Normalizers::nonZeroNumber)),
            "reservations",
            Normalizers.mapping(Map.of(
                    "cpus",
                    Normalizers::text,
                    "devices",
                    new Normalizers.ProjectOnly(Normalizers.list(DeviceRequestNormalizer::reservation)),
                    "generic_resources",
                    Normalizers.list(GENERIC_RESOURCE),
                    "memory",
                    Normalizers::size))));

    static final ValueNormalizer DEPLOY = Normalizers.nonEmptyMapping(Map.ofEntries(
            entry("endpoint_mode", Normalizers::text),
            entry("labels", Normalizers::pairs),
            entry("mode", Normalizers::text),
            entry("placement", PLACEMENT),
            entry("replicas", Normalizers::count),
            entry("resources", RESOURCES),
            entry("restart_policy", RESTART),
            entry("rollback_config", ROLLOUT),
            entry("update_config", ROLLOUT)));

    private DeployNormalizer() {}

    /** Fills in {@code kind} and {@code value} if they are missing. */
    private static Optional<Yaml> discrete(Yaml value, Context context) {
        return DISCRETE.apply(value, context)
                .flatMap(ValueReader::asMapping)
                .map(spec -> withDefault(spec, "kind", Yaml.Scalar.text("", value.span())))
                .map(spec -> withDefault(spec, "value", Yaml.Scalar.number(0, value.span())));
    }

    private static Yaml.Mapping withDefault(Yaml.Mapping mapping, String key, Yaml value) {
        return mapping.get(key).isPresent() ? mapping : mapping.with(key, value);
    }
}
