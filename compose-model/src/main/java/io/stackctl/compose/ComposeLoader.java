package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Source;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loads compose files into one validated model. Each phase reports every problem it finds and passes the valid parts
 * on, so that one run shows all errors.
 */
public final class ComposeLoader {
    private final Environment environment;
    private final Files files;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();

    /** Whether all files could be read. If not, unresolved references are not reported. */
    private boolean complete = true;

    private Map<Source, Environment> environments = Map.of();
    private InputTrace trace = new InputTrace();

    /** Includes the services of inactive profiles. */
    private Set<String> declaredServices = Set.of();

    private ComposeLoader(Environment environment, Files files, ComposeDialect dialect) {
        this.environment = environment;
        this.files = files;
        this.dialect = dialect;
    }

    /**
     * The result of loading files for a deploy.
     *
     * @param file the merged model; empty if there are errors
     */
    public record Loaded(Optional<ComposeFile> file, Diagnostics diagnostics, InputTrace inputs) {}

    /**
     * The result of loading files for display.
     *
     * @param tree the merged files in long syntax; empty if there are errors
     */
    public record MergedFiles(Optional<Yaml.Mapping> tree, Diagnostics diagnostics) {}

    /** Preloads the schema. Intended to run on a background thread. */
    public static void prepare() {
        var _ = VersionedSchema.bundled();
    }

    /**
     * Loads files for a deploy, running every check that does not need the cluster.
     *
     * @param names as given on the command line: paths, {@code -}, or comma-separated lists of them
     * @param dialect whether to apply stackctl's rules or Docker's
     */
    public static Loaded load(List<String> names, Environment environment, Files files, ComposeDialect dialect) {
        ComposeLoader loader = new ComposeLoader(environment, files, dialect);
        Optional<ComposeFile> file =
                loader.merge(names, true).map(tree -> Binder.bind(tree, loader::environmentAt, dialect));
        file.filter(_ -> loader.complete).ifPresent(found -> {
            CrossCheck.check(found, loader.declaredServices, files, loader.dialect, loader.diagnostics);
            KeyEffects.report(found.tree(), loader.dialect, loader.diagnostics);
        });
        Diagnostics found = NoBreakSpaces.explain(loader.diagnostics.toDiagnostics());
        return new Loaded(file.filter(_ -> !found.hasErrors()), found, loader.trace);
    }

    /**
     * Loads files for display, without checking that references resolve.
     *
     * @param interpolate whether to interpolate variables
     * @param dialect whether to apply stackctl's rules or Docker's
     */
    public static MergedFiles loadForDisplay(
            List<String> names, Environment environment, Files files, boolean interpolate, ComposeDialect dialect) {
        ComposeLoader loader = new ComposeLoader(environment, files, dialect);
        Optional<Yaml.Mapping> tree = loader.merge(names, interpolate);
        Diagnostics found = NoBreakSpaces.explain(loader.diagnostics.toDiagnostics());
        return new MergedFiles(tree.filter(_ -> !found.hasErrors()), found);
    }

    static SortedMap<String, List<String>> serviceProfiles(List<String> names, Environment environment, Files files) {
        ComposeLoader loader = new ComposeLoader(environment, files, ComposeDialect.PROJECT);
        List<String> fileNames = split(names);
        return new Composition(files, ComposeDialect.PROJECT, true, loader.diagnostics)
                .compose(fileNames, loader.directory(fileNames), environment)
                .map(Profiles::byService)
                .orElseGet(TreeMap::new);
    }

    private static List<String> split(List<String> names) {
        return names.stream()
                .flatMap(name -> Arrays.stream(name.split(",", -1)))
                .toList();
    }

    private Optional<Yaml.Mapping> merge(List<String> names, boolean interpolate) {
        List<String> fileNames = split(names);
        if (fileNames.isEmpty()) {
            diagnostics.add(Diagnostic.withoutPosition(Code.NO_COMPOSE_FILE, "no compose file specified")
                    .withLabel("specify a file with `-c docker-compose.yml`"));
        }
        if (fileNames.stream().filter(Files.STANDARD_INPUT::equals).count() > 1) {
            diagnostics.add(Diagnostic.withoutPosition(Code.UNREADABLE_FILE, "standard input can be read only once")
                    .withLabel("specify `-` only once"));
        }
        Composition composition = new Composition(files, dialect, interpolate, diagnostics);
        Optional<Yaml.Mapping> merged = composition.compose(fileNames, directory(fileNames), environment);
        complete = composition.isComplete();
        environments = composition.environments();
        trace = composition.trace();
        declaredServices = merged.map(file -> Profiles.byService(file).keySet()).orElse(Set.of());
        return merged.map(file -> Profiles.select(file, environment))
                .map(file -> dialect == ComposeDialect.PROJECT
                        ? ProjectTranslator.apply(
                                file, composition.context(directory(fileNames), environment), this::environmentAt)
                        : file)
                .map(file -> AwaitedServices.apply(file, diagnostics));
    }

    /** In a project, an included file also has the variables of its own env files. */
    private Environment environmentAt(Span span) {
        return dialect == ComposeDialect.PROJECT ? environments.getOrDefault(span.source(), environment) : environment;
    }

    private String path(String name) {
        return name.equals(Files.STANDARD_INPUT) ? name : PathNames.resolve(files.workingDirectory(), name);
    }

    /** Relative paths in all files resolve against the directory of the first file. */
    private String directory(List<String> names) {
        return names.stream()
                .findFirst()
                .filter(name -> !name.equals(Files.STANDARD_INPUT))
                .map(name -> PathNames.parent(path(name)))
                .orElse(files.workingDirectory());
    }
}
