package io.stackctl.compose;

import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Rewrites a merged Compose project as the stack that behaves like it. The result uses only keys that a stack has, apart
 * from builds, hooks and device requests, so {@code config --project} shows what is deployed.
 */
final class ProjectTranslator {
    private ProjectTranslator() {}

    static Yaml.Mapping apply(Yaml.Mapping file, Context context, Function<Span, Environment> environment) {
        Yaml.Mapping result = readFiles(file, span -> context.withEnvironment(environment.apply(span)));
        result = Trees.mapServices(
                result, (name, service) -> ProjectDefaults.apply(name, UniqueEntries.apply(service), context));
        result = VolumesFrom.apply(result, context);
        result = ProjectNamespaces.apply(result, context);
        result = ProjectAliases.apply(result, context);
        return ProjectObjects.apply(result, context, environment);
    }

    /**
     * Reads {@code env_file} and {@code label_file}. Values under {@code environment} and {@code labels} override the
     * values from these files. {@code contextAt} has the variables of the compose file that names a file or variable.
     */
    private static Yaml.Mapping readFiles(Yaml.Mapping file, Function<Span, Context> contextAt) {
        return Trees.mapServices(
                file,
                (_, service) ->
                        labels(EnvironmentNormalizer.resolve(service, contextAt).without("env_file"), contextAt));
    }

    private static Yaml.Mapping labels(Yaml.Mapping service, Function<Span, Context> contextAt) {
        List<Yaml.Entry> labels = new ArrayList<>();
        for (Yaml path : ValueReader.of(service).items("label_file")) {
            Context context = contextAt.apply(path.span());
            labels.addAll(EnvironmentNormalizer.readFile(
                    Trees.empty(path.span()).with("path", path), "label", context.environment()::get, context));
        }
        if (labels.isEmpty()) {
            return service.without("label_file");
        }
        Yaml.Mapping explicit = Trees.child(service, "labels");
        labels.addAll(explicit.entries().values());
        return service.without("label_file").with("labels", Yaml.Mapping.of(labels, explicit.span()));
    }
}
