package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.yaml.Yaml;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites service-level Compose Specification keys, such as {@code mem_limit}, to their {@code deploy} equivalents.
 */
final class LimitAliases {
    private static final List<Alias> ALIASES = List.of(
            new Alias("cpus", List.of("deploy", "resources", "limits", "cpus"), Normalizers::text),
            new Alias("mem_limit", List.of("deploy", "resources", "limits", "memory"), Normalizers::size),
            new Alias("mem_reservation", List.of("deploy", "resources", "reservations", "memory"), Normalizers::size),
            new Alias("pids_limit", List.of("deploy", "resources", "limits", "pids"), LimitAliases::pids),
            new Alias("scale", List.of("deploy", "replicas"), Normalizers::count));

    private LimitAliases() {}

    private record Alias(String key, List<String> path, ValueNormalizer normalizer) {}

    static Yaml.Mapping apply(Yaml.Mapping service, Context context) {
        Yaml.Mapping result = service;
        for (Alias alias : ALIASES) {
            Optional<Yaml.Entry> declared = service.entry(alias.key());
            if (declared.isPresent()) {
                Optional<Yaml> value = alias.normalizer().apply(declared.get().value(), context);
                result = result.without(alias.key());
                if (value.isPresent()) {
                    result = set(result, alias.path(), value.get(), declared.get(), context);
                }
            }
        }
        return result;
    }

    private static Yaml.Mapping set(
            Yaml.Mapping mapping, List<String> path, Yaml value, Yaml.Entry alias, Context context) {
        String step = path.getFirst();
        Optional<Yaml> existing = mapping.get(step);
        if (path.size() > 1) {
            Yaml.Mapping inner =
                    existing.flatMap(ValueReader::asMapping).orElseGet(() -> Yaml.Mapping.of(List.of(), value.span()));
            return mapping.with(step, set(inner, path.subList(1, path.size()), value, alias, context));
        }
        if (existing.isPresent() && !canonical(existing.get()).equals(canonical(value))) {
            context.diagnostics()
                    .add(Diagnostic.at(
                                    alias.key().span(),
                                    Code.CONFLICTING_KEYS,
                                    "`" + alias.key().name() + "` conflicts with the value under `deploy`")
                            .withLabel("keep one of them")
                            .withRelated(existing.get().span(), "the conflicting value is here"));
        }
        return mapping.with(step, value);
    }

    /** Gives equal numbers, such as 0.5 and 0.50, the same text. */
    private static String canonical(Yaml value) {
        String text = Normalizers.textOrEmpty(value);
        return Cpus.parse(text)
                .map(number -> number.stripTrailingZeros().toString())
                .orElse(text);
    }

    /** -1 means no limit. */
    private static Optional<Yaml> pids(Yaml value, Context context) {
        String text = Normalizers.textOrEmpty(value);
        if (!text.matches("-?[0-9]{1,18}")) {
            return context.reject(
                    value.span(),
                    Code.INVALID_NUMBER,
                    "`pids_limit` must be an integer",
                    "for example, `100`, or -1 for no limit");
        }
        return text.equals("-1")
                ? Optional.empty()
                : Normalizers.nonZeroNumber(Yaml.Scalar.number(Long.parseLong(text), value.span()), context);
    }
}
