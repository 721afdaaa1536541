package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Located;
import io.stackctl.yaml.Yaml;
import java.util.Map;
import java.util.Optional;

/** Normalizes and binds {@code build} for the {@link Reading} modes that build images. */
final class BuildForm {
    static final String KEY = "build";

    private static final Map<String, Form> KEYS = Map.ofEntries(
            entry("additional_contexts", BuildForm::contexts),
            entry("args", BuildForm::arguments),
            entry("cache_from", Forms::texts),
            entry("cache_to", Forms::texts),
            entry("context", BuildForm::context),
            entry("dockerfile", Forms::text),
            entry("dockerfile_inline", Forms::text),
            entry("extra_hosts", HostsForm::apply),
            entry("labels", Forms::pairs),
            entry("network", Forms::text),
            entry("no_cache", Forms::asIs),
            entry("platforms", Forms::texts),
            entry("pull", Forms::asIs),
            entry("secrets", Forms.list(ServiceForms::fileReference)),
            entry("shm_size", Forms::size),
            entry("ssh", BuildForm::ssh),
            entry("tags", Forms::texts),
            entry("target", Forms::text));

    private BuildForm() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        Yaml.Mapping declared = ValueReader.asMapping(value)
                .orElseGet(() -> Trees.empty(value.span()).with("context", value));
        return Optional.of(Forms.apply(declared, KEYS, context));
    }

    /** Fills in the default context. This runs after merging, so that it does not override an earlier file's. */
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
        return Forms.print(value).map(path -> Yaml.Scalar.text(location(path, context), value.span()));
    }

    private static Optional<Yaml> contexts(Yaml value, Context context) {
        return Forms.pairs(value, context)
                .flatMap(ValueReader::asMapping)
                .map(pairs -> Trees.mapValues(pairs, entry -> {
                    String text = Forms.textOrEmpty(entry.value());
                    return text.startsWith(Build.SERVICE_CONTEXT)
                            ? entry.value()
                            : Yaml.Scalar.text(
                                    location(text, context), entry.value().span());
                }));
    }

    private static String location(String text, Context context) {
        return Build.isRemote(text) ? text : context.local(text);
    }

    /** An argument without a value takes it from the environment, and is omitted if it is not set there. */
    private static Optional<Yaml> arguments(Yaml value, Context context) {
        return EnvironmentForm.unresolved(value, context)
                .flatMap(ValueReader::asMapping)
                .map(arguments -> EnvironmentForm.withInheritedValues(arguments, context));
    }

    /** Returns a list of {@code default} and {@code ID=PATH}. */
    private static Optional<Yaml> ssh(Yaml value, Context context) {
        return Forms.pairs(value, context)
                .flatMap(ValueReader::asMapping)
                .map(pairs -> new Yaml.Sequence(
                        pairs.entries().values().stream()
                                .<Yaml>map(entry -> {
                                    String path = Forms.textOrEmpty(entry.value());
                                    String text =
                                            entry.key().name() + (path.isEmpty() ? "" : "=" + context.local(path));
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
