package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Resolves {@code include}. Each entry is read relative to its own directory and with its own variables. */
final class IncludeResolver {
    private static final Set<String> SECTIONS = Set.of("services", "networks", "volumes", "secrets", "configs");
    private static final String ENV_FILE = ".env";

    private final Composition composition;
    private final Merger merger;
    private final Environment environment;
    private final Files files;
    private final Diagnostics.Collector diagnostics;

    IncludeResolver(
            Composition composition,
            Merger merger,
            Environment environment,
            Files files,
            Diagnostics.Collector diagnostics) {
        this.composition = composition;
        this.merger = merger;
        this.environment = environment;
        this.files = files;
        this.diagnostics = diagnostics;
    }

    /**
     * Returns the file merged over everything that it includes. As in Compose, an earlier entry wins over a later one.
     *
     * @param includeChain the paths of the including files, ending with this file
     */
    Yaml.Mapping add(Composition.NormalizedFile normalizedFile, List<String> includeChain) {
        Yaml.Mapping combined = normalizedFile.normalized();
        for (Yaml entry : ValueReader.of(normalizedFile.validated()).items("include")) {
            int traced = composition.trace().merged().size();
            Optional<Yaml.Mapping> included = included(entry, normalizedFile.context(), includeChain);
            composition.trace().markIncluded(normalizedFile, traced);
            if (included.isPresent()) {
                combined = combine(combined, included.get(), composition.tags(normalizedFile));
            }
        }
        return combined;
    }

    private Optional<Yaml.Mapping> included(Yaml entry, Context context, List<String> includeChain) {
        Optional<ValueReader> longForm = ValueReader.asMapping(entry).map(ValueReader::of);
        List<String> paths =
                longForm
                        .map(reader -> texts(reader, "path"))
                        .orElseGet(() -> List.of(Normalizers.textOrEmpty(entry)))
                        .stream()
                        .map(context::absolute)
                        .toList();
        if (paths.stream().anyMatch(includeChain::contains) || includeChain.size() > Limits.MAX_FILES) {
            composition.reportCycle(entry.span(), "the file includes itself");
            return Optional.empty();
        }
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        String directory = longForm.flatMap(reader -> reader.text("project_directory"))
                .map(context::absolute)
                .orElseGet(() -> PathNames.parent(paths.getFirst()));
        List<String> envFiles = longForm.map(reader -> texts(reader, "env_file")).orElse(List.of()).stream()
                .map(context::absolute)
                .toList();
        return composition.compose(paths, directory, environment(directory, envFiles), includeChain);
    }

    /** Reads a string or a list of strings. */
    private static List<String> texts(ValueReader reader, String key) {
        List<String> list = reader.texts(key);
        return list.isEmpty() ? reader.text(key).stream().toList() : list;
    }

    private Environment environment(String directory, List<String> envFiles) {
        EnvironmentFiles.Read read =
                EnvironmentFiles.read(List.of(PathNames.resolve(directory, ENV_FILE)), envFiles, environment, files);
        read.diagnostics().all().stream()
                .filter(found -> found.code() != Code.DOT_ENV_READ)
                .forEach(diagnostics::add);
        return read.environment();
    }

    private Yaml.Mapping combine(Yaml.Mapping file, Yaml.Mapping included, MergeTags tags) {
        Yaml.Mapping bases = tags.pruneBase(included);
        Yaml.Mapping combined = file;
        for (Yaml.Entry section : included.entries().values()) {
            String name = section.key().name();
            if (SECTIONS.contains(name) && section.value() instanceof Yaml.Mapping includedSection) {
                Yaml.Mapping ownSection = combined.get(name)
                        .flatMap(ValueReader::asMapping)
                        .orElseGet(() -> Yaml.Mapping.of(List.of(), includedSection.span()));
                combined = combined.with(name, combine(name, ownSection, includedSection, Trees.child(bases, name)));
            }
        }
        return combined;
    }

    /** @param bases the included section without the values that the including file resets or overrides */
    private Yaml.Mapping combine(
            String section, Yaml.Mapping ownSection, Yaml.Mapping includedSection, Yaml.Mapping bases) {
        List<Yaml.Entry> all = new ArrayList<>();
        for (Yaml.Entry own : ownSection.entries().values()) {
            String name = own.key().name();
            all.add(bases.get(name)
                    // A file that is included twice must not double its lists.
                    .filter(base -> !JsonView.of(base).equals(JsonView.of(own.value())))
                    .map(base -> new Yaml.Entry(
                            own.key(),
                            merger.mergeDefinition(section, name, (Yaml.Mapping) base, (Yaml.Mapping) own.value())))
                    .orElse(own));
        }
        includedSection.entries().values().stream()
                .filter(entry -> ownSection.get(entry.key().name()).isEmpty())
                .forEach(all::add);
        return Yaml.Mapping.of(all, ownSection.span());
    }
}
