package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** Normalizes {@code deploy} to long syntax. */
final class DeployForms {
    private static final Form ROLLOUT = Forms.mapping(Map.of(
            "delay", Forms::nonZeroDuration,
            "failure_action", Forms::text,
            "max_failure_ratio", Forms::ratio,
            "monitor", Forms::nonZeroDuration,
            "order", Forms::text,
            "parallelism", Forms::count));

    private static final Form RESTART = Forms.mapping(Map.of(
            "condition", Forms::text,
            "delay", Forms::duration,
            "max_attempts", Forms::count,
            "window", Forms::duration));

    private static final Form PLACEMENT = Forms.group(Map.of(
            "constraints", Forms::texts,
            "max_replicas_per_node", Forms::nonZeroNumber,
            "preferences", Forms.list(Forms.mapping(Map.of("spread", Forms::text)))));

    private static final Form DISCRETE = Forms.mapping(Map.of("kind", Forms::text, "value", Forms::number));

    private static final Form GENERIC_RESOURCE = Forms.mapping(Map.of("discrete_resource_spec", DeployForms::discrete));

    private static final Form RESOURCES = Forms.group(Map.of(
            "limits",
            Forms.mapping(Map.of("cpus", Forms::text, "memory", Forms::size, "pids", Forms::nonZeroNumber)),
            "reservations",
            Forms.mapping(Map.of(
                    "cpus",
                    Forms::text,
                    "devices",
                    new Forms.ProjectOnly(Forms.list(DeviceRequestForm::reservation)),
                    "generic_resources",
                    Forms.list(GENERIC_RESOURCE),
                    "memory",
                    Forms::size))));

    static final Form DEPLOY = Forms.group(Map.ofEntries(
            entry("endpoint_mode", Forms::text),
            entry("labels", Forms::pairs),
            entry("mode", Forms::text),
            entry("placement", PLACEMENT),
            entry("replicas", Forms::count),
            entry("resources", RESOURCES),
            entry("restart_policy", RESTART),
            entry("rollback_config", ROLLOUT),
            entry("update_config", ROLLOUT)));

    private DeployForms() {}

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
