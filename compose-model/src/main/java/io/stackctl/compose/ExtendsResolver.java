package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Resolves {@code extends}: merges each service over its base service, which may be in another file. */
final class ExtendsResolver {
    private final Composition composition;
    private final Merger merger;
    private final Environment environment;
    private final Diagnostics.Collector diagnostics;
    private final Map<String, Optional<Composition.Part>> parts = new HashMap<>();

    ExtendsResolver(
            Composition composition, Merger merger, Environment environment, Diagnostics.Collector diagnostics) {
        this.composition = composition;
        this.merger = merger;
        this.environment = environment;
        this.diagnostics = diagnostics;
    }

    /** Returns the normalized file with every {@code extends} resolved. */
    Yaml.Mapping resolve(Composition.Part part) {
        parts.put(part.path(), Optional.of(part));
        Optional<Yaml.Mapping> declared = part.normalized().get("services").flatMap(ValueReader::asMapping);
        if (declared.isEmpty()) {
            return part.normalized();
        }
        SequencedMap<String, Yaml.Entry> services =
                new LinkedHashMap<>(declared.get().entries());
        for (Yaml.Entry service : services(part.validated())) {
            String name = service.key().name();
            if (ValueReader.asMapping(service.value())
                    .flatMap(found -> found.entry("extends"))
                    .isPresent()) {
                resolveService(part, name, new ArrayList<>())
                        .ifPresent(resolved -> services.put(name, new Yaml.Entry(service.key(), resolved)));
            }
        }
        return part.normalized()
                .with("services", new Yaml.Mapping(services, declared.get().span()));
    }

    /** @param chain the chain of services being resolved, each as {@code path service} */
    private Optional<Yaml.Mapping> resolveService(Composition.Part part, String name, List<String> chain) {
        YamlPath path = YamlPath.of("services", name);
        Optional<Yaml.Mapping> definition = path.find(part.normalized()).flatMap(ValueReader::asMapping);
        Optional<Yaml> declared = path.child("extends").find(part.validated());
        if (definition.isEmpty() || declared.isEmpty()) {
            return definition;
        }
        Target target = target(part, declared.get());
        String step = target.path() + " " + target.service();
        chain.add(part.path() + " " + name);
        if (chain.contains(step) || chain.size() > Limits.MAX_FILES) {
            composition.reportCycle(target.span(), "service `" + name + "` extends itself");
            return definition;
        }
        Optional<Yaml.Mapping> base = loadPart(target).flatMap(found -> base(found, target, chain));
        MergeTags tags = composition.tags(part);
        return base.map(baseService -> merger.extend(applyMergeTags(tags, name, baseService), definition.get()))
                .or(() -> definition);
    }

    /** Returns the base service without the values that the extending service resets or overrides. */
    private static Yaml.Mapping applyMergeTags(MergeTags tags, String name, Yaml.Mapping base) {
        Yaml.Mapping services =
                Yaml.Mapping.of(List.of(new Yaml.Entry(new Yaml.Key(name, base.span()), base)), base.span());
        Yaml.Mapping file =
                Yaml.Mapping.of(List.of(new Yaml.Entry(new Yaml.Key("services", base.span()), services)), base.span());
        return YamlPath.of("services", name)
                .find(tags.pruneBase(file))
                .flatMap(ValueReader::asMapping)
                .orElse(base);
    }

    private Optional<Yaml.Mapping> base(Composition.Part part, Target target, List<String> chain) {
        Set<String> names = part.validated()
                .get("services")
                .flatMap(ValueReader::asMapping)
                .map(services -> services.entries().keySet())
                .orElse(Set.of());
        if (!names.contains(target.service())) {
            diagnostics.add(Diagnostic.at(
                            target.span(),
                            Code.UNDEFINED_REFERENCE,
                            "cannot extend undefined service `" + target.service() + "`")
                    .withLabel(Suggestion.didYouMean(target.service(), names)
                            .orElse("define it in `"
                                    + part.file().root().span().source().name() + "`")));
            return Optional.empty();
        }
        return resolveService(part, target.service(), chain);
    }

    private Optional<Composition.Part> loadPart(Target target) {
        if (!parts.containsKey(target.path())) {
            parts.put(
                    target.path(),
                    composition.read(
                            target.path(),
                            target.path(),
                            PathNames.parent(target.path()),
                            environment,
                            composition.interpolator(environment)));
        }
        return parts.getOrDefault(target.path(), Optional.empty());
    }

    /** The service that an {@code extends} refers to. */
    private record Target(String path, String service, Span span) {}

    private static Target target(Composition.Part part, Yaml declared) {
        if (!(declared instanceof Yaml.Mapping mapping)) {
            return new Target(part.path(), Normalizers.textOrEmpty(declared), declared.span());
        }
        ValueReader extension = ValueReader.of(mapping);
        return new Target(
                extension.text("file").map(part.context()::absolute).orElse(part.path()),
                extension.text("service").orElse(""),
                extension.valueSpan("service"));
    }

    private static List<Yaml.Entry> services(Yaml.Mapping file) {
        return ValueReader.of(file).section("services").entries();
    }
}
