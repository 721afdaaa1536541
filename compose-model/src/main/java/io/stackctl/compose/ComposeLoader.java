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
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loads compose files into one validated model. Each phase reports every problem it finds and passes the valid parts
 * on, so that one run shows all errors.
 */
public final class ComposeLoader {
    private final Environment environment;
    private final Files files;
    private final Reading reading;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();

    /** Whether all files could be read. If not, unresolved references are not reported. */
    private boolean complete = true;

    private Map<Source, Environment> environments = Map.of();
    private InputTrace trace = new InputTrace();

    private ComposeLoader(Environment environment, Files files, Reading reading) {
        this.environment = environment;
        this.files = files;
        this.reading = reading;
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
    public record Shown(Optional<Yaml.Mapping> tree, Diagnostics diagnostics) {}

    /** Preloads the schema. Intended to run on a background thread. */
    public static void prepare() {
        var _ = VersionedSchema.bundled();
    }

    /**
     * Loads files for a deploy, running every check that does not need the cluster.
     *
     * @param names as given on the command line: paths, {@code -}, or comma-separated lists of them
     * @param reading whether to apply stackctl's rules or Docker's
     */
    public static Loaded load(List<String> names, Environment environment, Files files, Reading reading) {
        ComposeLoader loader = new ComposeLoader(environment, files, reading);
        Optional<ComposeFile> file =
                loader.merge(names, true).map(tree -> Binder.bind(tree, loader::environmentAt, reading));
        file.filter(_ -> loader.complete).ifPresent(found -> {
            CrossCheck.check(found, files, loader.reading, loader.diagnostics);
            KeyEffects.report(found.tree(), loader.reading, loader.diagnostics);
        });
        Diagnostics found = NoBreakSpaces.explain(loader.diagnostics.toDiagnostics());
        return new Loaded(file.filter(_ -> !found.hasErrors()), found, loader.trace);
    }

    /**
     * Loads files for display, without checking that references resolve.
     *
     * @param interpolate whether to interpolate variables
     * @param reading whether to apply stackctl's rules or Docker's
     */
    public static Shown loadForDisplay(
            List<String> names, Environment environment, Files files, boolean interpolate, Reading reading) {
        ComposeLoader loader = new ComposeLoader(environment, files, reading);
        Optional<Yaml.Mapping> tree = loader.merge(names, interpolate);
        Diagnostics found = NoBreakSpaces.explain(loader.diagnostics.toDiagnostics());
        return new Shown(tree.filter(_ -> !found.hasErrors()), found);
    }

    static SortedMap<String, List<String>> serviceProfiles(List<String> names, Environment environment, Files files) {
        ComposeLoader loader = new ComposeLoader(environment, files, Reading.PROJECT);
        List<String> fileNames = split(names);
        return new Composition(files, Reading.PROJECT, true, loader.diagnostics)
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
        Composition composition = new Composition(files, reading, interpolate, diagnostics);
        Optional<Yaml.Mapping> merged = composition.compose(fileNames, directory(fileNames), environment);
        complete = composition.isComplete();
        environments = composition.environments();
        trace = composition.trace();
        return merged.map(file -> Profiles.select(file, environment))
                .map(file -> reading == Reading.PROJECT
                        ? ProjectTranslator.apply(
                                file, composition.context(directory(fileNames), environment), this::environmentAt)
                        : file)
                .map(file -> AwaitedServices.apply(file, diagnostics));
    }

    /** In a project, an included file also has the variables of its own env files. */
    private Environment environmentAt(Span span) {
        return reading == Reading.PROJECT ? environments.getOrDefault(span.source(), environment) : environment;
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
