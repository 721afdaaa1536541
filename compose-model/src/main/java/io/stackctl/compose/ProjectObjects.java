package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Rewrites a project's top-level volumes, secrets and configs so that they behave as in docker compose. */
final class ProjectObjects {
    private ProjectObjects() {}

    static Yaml.Mapping apply(Yaml.Mapping file, Context context, Function<Span, Environment> environment) {
        Yaml.Mapping mounted = withoutEmpty(file, "secrets", ProjectLabels.OfTarget.EMPTY_SECRET, environment);
        mounted = withoutEmpty(mounted, "configs", ProjectLabels.OfTarget.EMPTY_CONFIG, environment);
        Yaml.Mapping result = withoutUnused(withoutUnused(withoutUnused(mounted, "secrets"), "configs"), "volumes");
        return result.get("volumes").isEmpty()
                ? result
                : result.with(
                        "volumes",
                        Trees.mapValues(
                                Trees.child(result, "volumes"),
                                volume -> volume((Yaml.Mapping) volume.value(), context)));
    }

    /** Compose mounts nothing for an empty variable or empty inline content, although it mounts an empty file. */
    private static Yaml.Mapping withoutEmpty(
            Yaml.Mapping file, String section, ProjectLabels.OfTarget label, Function<Span, Environment> environment) {
        ValueReader objects = ValueReader.of(file).section(section);
        Set<String> empty = objects.entries().stream()
                .map(Yaml.Entry::key)
                .filter(key -> ObjectBinder.content(objects.section(key.name()), environment)
                        .filter(content -> content.value().isEmpty())
                        .isPresent())
                .map(Yaml.Key::name)
                .collect(Collectors.toSet());
        return empty.isEmpty()
                ? file
                : Trees.mapServices(file, (_, service) -> withoutUses(service, section, label, empty));
    }

    /** Labels each omitted use, so that a plan can tell it from one that was deleted from the file. */
    private static Yaml.Mapping withoutUses(
            Yaml.Mapping service, String section, ProjectLabels.OfTarget label, Set<String> sources) {
        Yaml.Mapping result = service;
        var kept = new ArrayList<Yaml>();
        for (Yaml use : ValueReader.of(service).items(section)) {
            Optional<String> target = ValueReader.asMapping(use)
                    .map(ValueReader::of)
                    .flatMap(reader -> reader.text("source")
                            .filter(sources::contains)
                            .map(source -> reader.text("target").orElse(source)));
            if (target.isEmpty()) {
                kept.add(use);
                continue;
            }
            List<String> path = List.of("deploy", "labels", label.key(target.get()));
            result = Trees.put(result, path, Yaml.Scalar.text("true", use.span()));
        }
        return Trees.withItems(result, section, kept);
    }

    /** Removes the objects that no active service uses. Compose ignores them, so their files need not exist. */
    private static Yaml.Mapping withoutUnused(Yaml.Mapping file, String section) {
        Set<String> used = new HashSet<>();
        ValueReader services = ValueReader.of(file).section("services");
        for (Yaml.Entry entry : services.entries()) {
            ValueReader service = services.section(entry.key().name());
            for (ValueReader user : List.of(service, service.section(BuildNormalizer.KEY))) {
                user.mappings(section).forEach(use -> use.text("source").ifPresent(used::add));
            }
        }
        Yaml.Mapping objects = Trees.child(file, section);
        List<Yaml.Entry> kept = objects.entries().values().stream()
                .filter(object -> used.contains(object.key().name()))
                .toList();
        return kept.isEmpty() ? file.without(section) : file.with(section, Yaml.Mapping.of(kept, objects.span()));
    }

    /** Labels the volume as shared, because in Compose all containers that mount a volume see the same data. */
    private static Yaml volume(Yaml.Mapping volume, Context context) {
        ValueReader reader = ValueReader.of(volume);
        ValueReader options = reader.section("driver_opts");
        if (List.of(options.text("o").orElse("").split(",", -1)).contains("bind")) {
            options.located("device")
                    .filter(device -> !PathNames.isAbsolute(device.value()))
                    .ifPresent(
                            device -> context.reject(
                                    device.span(),
                                    Code.INVALID_VOLUME,
                                    "the nodes do not have the directory `" + device.value() + "`",
                                    "mount the directory in the services' `volumes`, or use an absolute path that exists on the nodes"));
        }
        return reader.flag("external")
                ? volume
                : Trees.put(
                        volume,
                        List.of("labels", MountSpec.Volume.SHARED_LABEL),
                        Yaml.Scalar.text("true", volume.span()));
    }
}
