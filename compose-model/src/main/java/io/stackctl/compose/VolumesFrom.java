package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces {@code volumes_from} with the other service's mounts. That service's anonymous volumes become named volumes,
 * because tasks can share only named volumes.
 */
final class VolumesFrom {
    private static final String KEY = "volumes_from";
    private static final String REMEDY = "define a volume under the top-level `volumes` and mount it in each service";

    private final Yaml.Mapping services;
    private final Context context;

    /** The final mounts of each service, including those that it inherits through {@code volumes_from}. */
    private final Map<String, List<Yaml>> mounts = new HashMap<>();

    private final Set<String> sourceServices = new HashSet<>();
    private final Set<String> resolving = new HashSet<>();
    private final List<Yaml.Entry> newVolumes = new ArrayList<>();

    private VolumesFrom(Yaml.Mapping services, Context context) {
        this.services = services;
        this.context = context;
    }

    static Yaml.Mapping apply(Yaml.Mapping file, Context context) {
        VolumesFrom resolver = new VolumesFrom(Trees.child(file, "services"), context);
        resolver.services
                .entries()
                .keySet()
                .forEach(name ->
                        resolver.sources(name).forEach(source -> resolver.sourceServices.add(sourceService(source))));
        if (resolver.sourceServices.isEmpty()) {
            return file;
        }
        Yaml.Mapping result = Trees.mapServices(file, (name, service) -> resolver.rewrite(name.name(), service));
        Yaml.Mapping volumes = Trees.child(file, "volumes");
        resolver.newVolumes.addAll(0, volumes.entries().values());
        return resolver.newVolumes.isEmpty()
                ? result
                : result.with("volumes", Yaml.Mapping.of(resolver.newVolumes, volumes.span()));
    }

    private Yaml.Mapping rewrite(String name, Yaml.Mapping service) {
        Yaml.Mapping result = Trees.withItems(service.without(KEY), "volumes", mounts(name));
        for (Located<String> source : sources(name)) {
            if (services.get(sourceService(source)).isPresent()) {
                result = DependencyNormalizer.withStartedDependency(result, sourceService(source), source.span());
            }
        }
        return UniqueEntries.apply(result);
    }

    /** Inherited mounts come first, so that the service's own mounts override those with the same target. */
    private List<Yaml> mounts(String name) {
        List<Yaml> cached = mounts.get(name);
        if (cached != null) {
            return cached;
        }
        resolving.add(name);
        Map<String, Yaml> byTarget = new LinkedHashMap<>();
        sources(name).forEach(source -> mountsFrom(source).forEach(mount -> byTarget.put(target(mount), mount)));
        for (Yaml mount : ValueReader.of(Trees.child(services, name)).items("volumes")) {
            byTarget.put(
                    target(mount), sourceServices.contains(name) ? withVolumeName(name, (Yaml.Mapping) mount) : mount);
        }
        resolving.remove(name);
        List<Yaml> all = List.copyOf(byTarget.values());
        mounts.put(name, all);
        return all;
    }

    private List<Yaml> mountsFrom(Located<String> source) {
        String sourceService = sourceService(source);
        if (source.value().startsWith("container:")) {
            return reject(
                    source, Code.FORBIDDEN_KEY, "a task cannot use the volumes of a container outside the project");
        }
        if (services.get(sourceService).isEmpty()) {
            return reject(
                    source,
                    Code.UNDEFINED_REFERENCE,
                    "`volumes_from` names service `" + sourceService + "`, which the file does not define");
        }
        if (resolving.contains(sourceService) || resolving.size() > Limits.MAX_VOLUMES_FROM_DEPTH) {
            return reject(
                    source,
                    Code.CIRCULAR_REFERENCE,
                    "`volumes_from` forms a cycle, or a chain of more than " + Limits.MAX_VOLUMES_FROM_DEPTH
                            + " services");
        }
        List<Yaml.Mapping> shared = mounts(sourceService).stream()
                .map(Yaml.Mapping.class::cast)
                .filter(mount -> !ValueReader.of(mount).text("type").equals(Optional.of("tmpfs")))
                .toList();
        if (shared.isEmpty()) {
            return reject(
                    source,
                    Code.FORBIDDEN_KEY,
                    "service `" + sourceService + "` lists no volumes, and those of its image cannot be shared");
        }
        if (shared.size() > Limits.MAX_VOLUMES_FROM_MOUNTS) {
            return reject(
                    source,
                    Code.LIMIT_EXCEEDED,
                    "`volumes_from` can share at most " + Limits.MAX_VOLUMES_FROM_MOUNTS + " mounts");
        }
        boolean readOnly = source.value().endsWith(":ro");
        return shared.stream()
                .<Yaml>map(mount -> readOnly ? mount.with("read_only", Yaml.Scalar.bool(true, source.span())) : mount)
                .toList();
    }

    private Yaml withVolumeName(String service, Yaml.Mapping mount) {
        ValueReader reader = ValueReader.of(mount);
        if (reader.has("source") || !reader.text("type").equals(Optional.of("volume"))) {
            return mount;
        }
        // The Java specification fixes String.hashCode, so every version derives the same volume name and finds the
        // same data.
        String name = service + "-" + HexFormat.of().toHexDigits(target(mount).hashCode());
        newVolumes.add(new Yaml.Entry(new Yaml.Key(name, mount.span()), Trees.empty(mount.span())));
        return mount.with("source", Yaml.Scalar.text(name, mount.span()));
    }

    private List<Located<String>> sources(String service) {
        return ValueReader.of(Trees.child(services, service)).locatedTexts(KEY);
    }

    private static String sourceService(Located<String> source) {
        return source.value().replaceFirst("^service:", "").split(":", 2)[0];
    }

    private static String target(Yaml mount) {
        return PathNames.clean(
                ValueReader.of((Yaml.Mapping) mount).text("target").orElse(""));
    }

    private List<Yaml> reject(Located<String> source, Code code, String message) {
        context.reject(source.span(), code, message, REMEDY);
        return List.of();
    }
}
