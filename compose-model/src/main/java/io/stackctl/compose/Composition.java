package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Source;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Combines compose files, and the files they include or extend, into one normalized tree. Each file is interpolated,
 * validated and normalized separately. Its {@code include} and {@code extends} keys are then resolved, and the result
 * is merged over the preceding files.
 */
final class Composition {
    private final Files files;
    private final ComposeDialect dialect;
    private final boolean interpolate;
    private final Diagnostics.Collector diagnostics;
    private final ComposeReader reader;
    private final Merger merger;
    private final Map<Source, Environment> environments = new HashMap<>();
    private final InputTrace trace = new InputTrace();
    private boolean complete = true;
    private int filesRead;
    private Optional<Span> emptyFile = Optional.empty();

    /** @param interpolate whether to interpolate variables */
    Composition(Files files, ComposeDialect dialect, boolean interpolate, Diagnostics.Collector diagnostics) {
        this.files = files;
        this.dialect = dialect;
        this.interpolate = interpolate;
        this.diagnostics = diagnostics;
        this.reader = new ComposeReader(files, dialect, diagnostics);
        this.merger = new Merger(dialect, diagnostics);
    }

    /**
     * One normalized file, before merging.
     *
     * @param path an absolute path, or {@code -}
     * @param validated the tree after interpolation, without the values that the schema rejected
     */
    record NormalizedFile(
            String path,
            ComposeReader.VersionedFile file,
            Yaml.Mapping validated,
            Yaml.Mapping normalized,
            Context context) {
        NormalizedFile withNormalized(Yaml.Mapping tree) {
            return new NormalizedFile(path, file, validated, tree, context);
        }
    }

    /** Returns whether all files could be read. If not, unresolved references should not be reported. */
    boolean isComplete() {
        return complete;
    }

    /**
     * Merges all files into one tree.
     *
     * @param names as the user specified them; relative names resolve against the working directory
     * @param directory the base directory for relative paths inside the files
     */
    Optional<Yaml.Mapping> compose(List<String> names, String directory, Environment environment) {
        Optional<Yaml.Mapping> merged = compose(names, directory, environment, List.of());
        if (merged.filter(file -> Trees.child(file, "services").entries().isEmpty())
                .isPresent()) {
            emptyFile.ifPresent(span -> diagnostics.add(
                    Diagnostic.at(span, Code.WRONG_TYPE, "this file is empty, and no other file defines a service")
                            .withLabel("start with `services:`")));
        }
        return merged.map(file -> ObjectDefaults.fill(file, directory));
    }

    /** @param includingFiles the paths of the files that led here through {@code include}, outermost first */
    Optional<Yaml.Mapping> compose(
            List<String> names, String directory, Environment environment, List<String> includingFiles) {
        Optional<Yaml.Mapping> merged = Optional.empty();
        Optional<ComposeReader.VersionedFile> first = Optional.empty();
        Interpolator interpolator = new Interpolator(environment, dialect, diagnostics);
        boolean main = includingFiles.isEmpty();
        for (String name : names) {
            String path = InputTrace.pathOf(name, files.workingDirectory());
            Optional<NormalizedFile> normalizedFile = read(name, path, directory, environment, interpolator, !main);
            main = false;
            if (normalizedFile.isEmpty()) {
                continue;
            }
            List<String> includeChain = new ArrayList<>(includingFiles);
            includeChain.add(path);
            Yaml.Mapping combined = new IncludeResolver(this, merger, environment, files, diagnostics)
                    .add(normalizedFile.get(), includeChain);
            trace.addMerged(includeChain.getFirst(), normalizedFile.get());
            Yaml.Mapping resolved = new ExtendsResolver(this, merger, environment, diagnostics)
                    .resolve(normalizedFile.get().withNormalized(combined));
            MergeTags tags = tags(normalizedFile.get());
            merged = Optional.of(merged.map(earlier -> merger.merge(tags.pruneBase(earlier), resolved))
                    .orElse(resolved));
            ComposeReader.VersionedFile file = normalizedFile.get().file();
            first.ifPresent(earlier -> VersionCheck.compare(earlier, file, diagnostics));
            first = first.or(() -> Optional.of(file));
        }
        return merged.map(file -> dialect.builds() ? BuildNormalizer.withDefaults(file, directory) : file);
    }

    InputTrace trace() {
        return trace;
    }

    /** Returns the variables that each file was read with. */
    Map<Source, Environment> environments() {
        return environments;
    }

    /** Returns the context for the phases that run after merging. */
    Context context(String directory, Environment environment) {
        return new Context(ComposeVersion.LATEST, dialect, directory, environment, files, diagnostics);
    }

    /**
     * Reads one file without resolving {@code extends} or {@code include}.
     *
     * @param supplement whether the file only adds to a main file, and may therefore be empty. An empty main file or
     *     standard input is more likely the output of a failed command, and deploying it would remove services.
     */
    Optional<NormalizedFile> read(
            String name,
            String path,
            String directory,
            Environment environment,
            Interpolator interpolator,
            boolean supplement) {
        if (filesRead >= Limits.MAX_FILES) {
            diagnostics.add(Diagnostic.withoutPosition(
                    Code.UNREADABLE_FILE, "more than " + Limits.MAX_FILES + " compose files, counting included files"));
            complete = false;
            return Optional.empty();
        }
        boolean lenient = supplement && dialect != ComposeDialect.DOCKER_STACK;
        Optional<ComposeReader.VersionedFile> file =
                reader.read(filesRead++, name, path, lenient && !path.equals(Files.STANDARD_INPUT));
        if (file.isEmpty()) {
            complete = false;
            return Optional.empty();
        }
        environments.put(file.get().root().span().source(), environment);
        if (lenient && file.get().root().entries().isEmpty()) {
            emptyFile = Optional.of(file.get().root().span());
        }
        Yaml.Mapping root = dialect != ComposeDialect.DOCKER_STACK
                ? file.get().tags().pruneReset(file.get().root())
                : file.get().root();
        if (lenient || root.get("include").isPresent()) {
            root = withBlankServicesAsMappings(root);
        }
        // For a project, drop `version` before validation: docker compose ignores it, whatever its type.
        Yaml.Mapping allowed = ForbiddenKeys.check(
                dialect == ComposeDialect.PROJECT ? root.without("version") : root, dialect, diagnostics);
        Yaml.Mapping interpolated = interpolate ? (Yaml.Mapping) interpolator.interpolate(allowed) : allowed;
        if (dialect == ComposeDialect.PROJECT) {
            interpolated = (Yaml.Mapping) Interpolator.convertLiterals(interpolated, _ -> true);
        } else if (dialect != ComposeDialect.DOCKER_STACK
                && !file.get().tags().override().isEmpty()) {
            // YAML reads a tagged scalar, such as `!override 3`, as a string, so convert it to the type that its key
            // requires.
            var tagged = new HashSet<>(file.get().tags().override());
            interpolated = (Yaml.Mapping) Interpolator.convertLiterals(interpolated, tagged::contains);
        }
        if (!PortRangeCheck.passes(interpolated, diagnostics)) {
            complete = false;
            return Optional.empty();
        }
        Yaml.Mapping validated = new SchemaCheck(dialect, diagnostics)
                .check(interpolated, file.get().version());
        Context context = new Context(file.get().version(), dialect, directory, environment, files, diagnostics);
        IgnoredExtensions.report(validated, context);
        var result =
                new NormalizedFile(path, file.get(), validated, FileNormalizer.normalize(validated, context), context);
        trace.addRead(result);
        return Optional.of(result);
    }

    /** A service without a value, such as one whose settings are commented out, adds nothing to its other definition. */
    private static Yaml.Mapping withBlankServicesAsMappings(Yaml.Mapping root) {
        if (!(root.get("services").orElse(null) instanceof Yaml.Mapping services)) {
            return root;
        }
        return root.with(
                "services",
                Trees.mapValues(
                        services,
                        entry -> entry.value() instanceof Yaml.Scalar scalar
                                        && scalar.value() instanceof ScalarValue.Null
                                ? Trees.empty(scalar.span())
                                : entry.value()));
    }

    Interpolator interpolator(Environment environment) {
        return new Interpolator(environment, dialect, diagnostics);
    }

    /**
     * Returns the file's {@code !reset} and {@code !override} tags, or none under the rules of {@code docker stack},
     * which ignores them.
     */
    MergeTags tags(NormalizedFile normalizedFile) {
        return normalizedFile.context().dialect() != ComposeDialect.DOCKER_STACK
                ? normalizedFile.file().tags()
                : MergeTags.NONE;
    }

    void reportCycle(Span span, String message) {
        diagnostics.add(
                Diagnostic.at(span, Code.CIRCULAR_REFERENCE, message).withLabel("this reference creates a cycle"));
    }
}
