package io.stackctl.compose;

import io.stackctl.compose.model.Dependency;
import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Normalizes {@code depends_on}, which is a list of names or a mapping of names to conditions. A list stays a list so
 * that Docker can read the output of {@code config}.
 */
final class DependencyNormalizer {
    private static final String KEY = "depends_on";
    private static final String CONDITION = "condition";
    private static final Map<String, Condition> CONDITIONS = Map.of(
            "service_started", Condition.STARTED,
            "service_healthy", Condition.HEALTHY,
            "service_completed_successfully", Condition.COMPLETED);
    private static final ValueNormalizer ENTRY = Normalizers.mapping(Map.of(
            CONDITION, Normalizers::text, "required", Normalizers::asIs, "restart", DependencyNormalizer::restart));

    private DependencyNormalizer() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        if (!(value instanceof Yaml.Mapping mapping)) {
            return Normalizers.texts(value, context);
        }
        List<Yaml.Entry> entries = new ArrayList<>();
        for (Yaml.Entry entry : mapping.entries().values()) {
            ENTRY.apply(entry.value(), context)
                    .flatMap(ValueReader::asMapping)
                    .ifPresent(
                            dependency -> entries.add(new Yaml.Entry(entry.key(), withDefaultCondition(dependency))));
        }
        return entries.isEmpty() ? Optional.empty() : Optional.of(Yaml.Mapping.of(entries, value.span()));
    }

    private static Yaml.Mapping withDefaultCondition(Yaml.Mapping entry) {
        return entry.get(CONDITION).isPresent()
                ? entry
                : entry.with(CONDITION, Yaml.Scalar.text("service_started", entry.span()));
    }

    /**
     * Drops a dependency's {@code restart} option, except in a project. In a stack, only a service's own restart policy
     * restarts it.
     */
    private static Optional<Yaml> restart(Yaml value, Context context) {
        if (context.dialect() == ComposeDialect.PROJECT) {
            return Optional.of(value);
        }
        if (ValueReader.isTrue(value)) {
            context.warn(
                    value.span(),
                    Code.IGNORED_KEY,
                    "`restart` of a dependency has no effect in a stack",
                    "updating a dependency restarts its dependents only with --project");
        }
        return Optional.empty();
    }

    /** Merges two lists into a list, and any other combination into a mapping. */
    static Yaml merge(Yaml base, Yaml override) {
        boolean lists = base instanceof Yaml.Sequence && override instanceof Yaml.Sequence;
        return lists ? Merger.deepMerge(base, override) : Merger.deepMerge(toLongSyntax(base), toLongSyntax(override));
    }

    /**
     * Adds a {@code service_started} dependency on {@code other}, which keys such as {@code links} imply, unless the
     * service already depends on it.
     */
    static Yaml.Mapping withStartedDependency(Yaml.Mapping service, String other, Span span) {
        Yaml.Mapping existing = service.get(KEY)
                .map(declared -> (Yaml.Mapping) toLongSyntax(declared))
                .orElseGet(() -> Trees.empty(span));
        return existing.get(other).isPresent()
                ? service
                : service.with(KEY, existing.with(other, withDefaultCondition(Trees.empty(span))));
    }

    /** Returns the dependencies in the long syntax. */
    static Yaml toLongSyntax(Yaml dependencies) {
        if (!(dependencies instanceof Yaml.Sequence names)) {
            return dependencies;
        }
        List<Yaml.Entry> entries = new ArrayList<>();
        for (Yaml name : names.items()) {
            Yaml.Key key = new Yaml.Key(Normalizers.textOrEmpty(name), name.span());
            entries.add(new Yaml.Entry(key, withDefaultCondition(Yaml.Mapping.of(List.of(), name.span()))));
        }
        return Yaml.Mapping.of(entries, dependencies.span());
    }

    static List<Dependency> bind(ValueReader service) {
        List<Dependency> dependencies = new ArrayList<>();
        for (Located<String> name : service.locatedTexts(KEY)) {
            dependencies.add(new Dependency(name, Condition.STARTED, true));
        }
        ValueReader conditions = service.section(KEY);
        for (Yaml.Entry entry : conditions.entries()) {
            ValueReader dependency = conditions.section(entry.key().name());
            dependencies.add(new Dependency(
                    new Located<>(entry.key().name(), entry.key().span()),
                    dependency.text(CONDITION).map(CONDITIONS::get).orElse(Condition.STARTED),
                    dependency.optionalFlag("required").orElse(true)));
        }
        return dependencies;
    }
}
