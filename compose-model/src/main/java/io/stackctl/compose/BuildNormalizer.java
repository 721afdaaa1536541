package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Located;
import io.stackctl.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** Normalizes and binds {@code build} for the {@link ComposeDialect} modes that build images. */
final class BuildNormalizer {
    static final String KEY = "build";

    private static final Map<String, ValueNormalizer> KEYS = Map.ofEntries(
            entry("additional_contexts", BuildNormalizer::contexts),
            entry("args", BuildNormalizer::arguments),
            entry("cache_from", Normalizers::texts),
            entry("cache_to", Normalizers::texts),
            entry("context", BuildNormalizer::context),
            entry("dockerfile", Normalizers::text),
            entry("dockerfile_inline", Normalizers::text),
            entry("extra_hosts", ExtraHostsNormalizer::apply),
            entry("labels", Normalizers::pairs),
            entry("network", Normalizers::text),
            entry("no_cache", Normalizers::asIs),
            entry("platforms", Normalizers::texts),
            entry("pull", Normalizers::asIs),
            entry("secrets", Normalizers.list(ServiceNormalizer::fileReference)),
            entry("shm_size", Normalizers::size),
            entry("ssh", BuildNormalizer::ssh),
            entry("tags", Normalizers::texts),
            entry("target", Normalizers::text));

    private BuildNormalizer() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        Yaml.Mapping declared = ValueReader.asMapping(value)
                .orElseGet(() -> Trees.empty(value.span()).with("context", value));
        return Optional.of(Normalizers.apply(declared, KEYS, context));
    }

    /**
     * Fills in the default context. This runs after merging, so that the default does not override a context that an
     * earlier file set.
     */
    static Yaml.Mapping withDefaults(Yaml.Mapping file, String directory) {
        return Trees.mapServices(
                file,
                (_, service) -> service.get(KEY)
                        .flatMap(ValueReader::asMapping)
                        .filter(build -> build.get("context").isEmpty())
                        .map(build ->
                                service.with(KEY, build.with("context", Yaml.Scalar.text(directory, build.span()))))
                        .orElse(service));
    }

    private static Optional<Yaml> context(Yaml value, Context context) {
        return Normalizers.scalarText(value).map(path -> Yaml.Scalar.text(resolveContext(path, context), value.span()));
    }

    private static Optional<Yaml> contexts(Yaml value, Context context) {
        return Normalizers.pairs(value, context)
                .flatMap(ValueReader::asMapping)
                .map(pairs -> Trees.mapValues(pairs, entry -> {
                    String text = Normalizers.textOrEmpty(entry.value());
                    return text.startsWith(Build.SERVICE_CONTEXT)
                            ? entry.value()
                            : Yaml.Scalar.text(
                                    resolveContext(text, context), entry.value().span());
                }));
    }

    private static String resolveContext(String text, Context context) {
        return Build.isRemote(text) ? text : context.absoluteWithHome(text);
    }

    /** A build argument without a value takes its value from the environment, and is omitted if it is not set there. */
    private static Optional<Yaml> arguments(Yaml value, Context context) {
        return EnvironmentNormalizer.toMapping(value, context)
                .flatMap(ValueReader::asMapping)
                .map(arguments -> EnvironmentNormalizer.withInheritedValues(arguments, context));
    }

    /** Returns a list of {@code default} and {@code ID=PATH}. */
    private static Optional<Yaml> ssh(Yaml value, Context context) {
        return Normalizers.pairs(value, context)
                .flatMap(ValueReader::asMapping)
                .map(pairs -> new Yaml.Sequence(
                        pairs.entries().values().stream()
                                .<Yaml>map(entry -> {
                                    String path = Normalizers.textOrEmpty(entry.value());
                                    String text = entry.key().name()
                                            + (path.isEmpty() ? "" : "=" + context.absoluteWithHome(path));
                                    return Yaml.Scalar.text(text, entry.key().span());
                                })
                                .toList(),
                        value.span()));
    }

    static Optional<Build> bind(ValueReader service) {
        return service.mappingAt(KEY)
                .map(build -> new Build(
                        service.keySpan(KEY),
                        build.located("context").orElseGet(() -> new Located<>("", build.span())),
                        build.located("dockerfile"),
                        build.text("dockerfile_inline"),
                        build.pairs("args"),
                        build.text("target"),
                        ServiceBinder.fileUses(build, "secrets"),
                        build.texts("platforms"),
                        build.texts("tags"),
                        build.pairs("additional_contexts"),
                        new Build.Options(
                                build.pairs("labels"),
                                build.text("network"),
                                build.texts("extra_hosts"),
                                build.texts("ssh"),
                                build.texts("cache_from"),
                                build.texts("cache_to"),
                                build.text("shm_size"),
                                isSet(build, "no_cache"),
                                isSet(build, "pull"))));
    }

    /** The schema allows any value here, so an interpolated flag is still a string. */
    private static boolean isSet(ValueReader build, String key) {
        return build.text(key).filter("true"::equalsIgnoreCase).isPresent();
    }
}
