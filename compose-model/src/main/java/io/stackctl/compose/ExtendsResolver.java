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
    private final Map<String, Optional<Composition.NormalizedFile>> filesByPath = new HashMap<>();

    ExtendsResolver(
            Composition composition, Merger merger, Environment environment, Diagnostics.Collector diagnostics) {
        this.composition = composition;
        this.merger = merger;
        this.environment = environment;
        this.diagnostics = diagnostics;
    }

    /** Returns the normalized file with every {@code extends} resolved. */
    Yaml.Mapping resolve(Composition.NormalizedFile normalizedFile) {
        filesByPath.put(normalizedFile.path(), Optional.of(normalizedFile));
        Optional<Yaml.Mapping> declared =
                normalizedFile.normalized().get("services").flatMap(ValueReader::asMapping);
        if (declared.isEmpty()) {
            return normalizedFile.normalized();
        }
        SequencedMap<String, Yaml.Entry> services =
                new LinkedHashMap<>(declared.get().entries());
        for (Yaml.Entry service : services(normalizedFile.validated())) {
            String name = service.key().name();
            if (ValueReader.asMapping(service.value())
                    .flatMap(found -> found.entry("extends"))
                    .isPresent()) {
                resolveService(normalizedFile, name, new ArrayList<>())
                        .ifPresent(resolved -> services.put(name, new Yaml.Entry(service.key(), resolved)));
            }
        }
        return normalizedFile
                .normalized()
                .with("services", new Yaml.Mapping(services, declared.get().span()));
    }

    /** @param chain the chain of services being resolved, each as {@code path service} */
    private Optional<Yaml.Mapping> resolveService(
            Composition.NormalizedFile normalizedFile, String name, List<String> chain) {
        YamlPath path = YamlPath.of("services", name);
        Optional<Yaml.Mapping> definition =
                path.find(normalizedFile.normalized()).flatMap(ValueReader::asMapping);
        Optional<Yaml> declared = path.child("extends").find(normalizedFile.validated());
        if (definition.isEmpty() || declared.isEmpty()) {
            return definition;
        }
        Target target = target(normalizedFile, declared.get());
        String step = target.path() + " " + target.service();
        chain.add(normalizedFile.path() + " " + name);
        if (chain.contains(step) || chain.size() > Limits.MAX_FILES) {
            composition.reportCycle(target.span(), "service `" + name + "` extends itself");
            return definition;
        }
        Optional<Yaml.Mapping> base = loadFile(target).flatMap(found -> base(found, target, chain));
        MergeTags tags = composition.tags(normalizedFile);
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

    private Optional<Yaml.Mapping> base(Composition.NormalizedFile normalizedFile, Target target, List<String> chain) {
        Set<String> own =
                Trees.child(normalizedFile.validated(), "services").entries().keySet();
        // Only the normalized tree has the included services.
        Set<String> normalized =
                Trees.child(normalizedFile.normalized(), "services").entries().keySet();
        if (!own.contains(target.service()) && !normalized.contains(target.service())) {
            diagnostics.add(Diagnostic.at(
                            target.span(),
                            Code.UNDEFINED_REFERENCE,
                            "cannot extend undefined service `" + target.service() + "`")
                    .withLabel(Suggestion.didYouMean(target.service(), normalized)
                            .orElse("define it in `"
                                    + normalizedFile
                                            .file()
                                            .root()
                                            .span()
                                            .source()
                                            .name() + "`")));
            return Optional.empty();
        }
        return resolveService(normalizedFile, target.service(), chain);
    }

    private Optional<Composition.NormalizedFile> loadFile(Target target) {
        if (!filesByPath.containsKey(target.path())) {
            filesByPath.put(
                    target.path(),
                    composition.read(
                            target.path(),
                            target.path(),
                            PathNames.parent(target.path()),
                            environment,
                            composition.interpolator(environment),
                            false));
        }
        return filesByPath.getOrDefault(target.path(), Optional.empty());
    }

    /** The service that an {@code extends} refers to. */
    private record Target(String path, String service, Span span) {}

    private static Target target(Composition.NormalizedFile normalizedFile, Yaml declared) {
        if (!(declared instanceof Yaml.Mapping mapping)) {
            return new Target(normalizedFile.path(), Normalizers.textOrEmpty(declared), declared.span());
        }
        ValueReader extension = ValueReader.of(mapping);
        return new Target(
                extension.text("file").map(normalizedFile.context()::absolute).orElse(normalizedFile.path()),
                extension.text("service").orElse(""),
                extension.valueSpan("service"));
    }

    private static List<Yaml.Entry> services(Yaml.Mapping file) {
        return ValueReader.of(file).section("services").entries();
    }
}
