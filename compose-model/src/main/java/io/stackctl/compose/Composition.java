package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Combines compose files, and the files they include or extend, into one normalized tree. Each file is interpolated,
 * validated and normalized separately. Its {@code extends} and {@code include} keys are then resolved, and the result
 * is merged over the preceding files.
 */
final class Composition {
    private final Files files;
    private final Reading reading;
    private final boolean interpolate;
    private final Diagnostics.Collector diagnostics;
    private final ComposeReader reader;
    private final Merger merger;
    private boolean complete = true;
    private int read;

    /** @param interpolate whether to interpolate variables */
    Composition(Files files, Reading reading, boolean interpolate, Diagnostics.Collector diagnostics) {
        this.files = files;
        this.reading = reading;
        this.interpolate = interpolate;
        this.diagnostics = diagnostics;
        this.reader = new ComposeReader(files, reading, diagnostics);
        this.merger = new Merger(reading, diagnostics);
    }

    /**
     * One normalized file, before merging.
     *
     * @param path an absolute path, or {@code -}
     * @param sound the tree after interpolation, without the values that the schema rejected
     */
    record Part(
            String path, ComposeReader.VersionedFile file, Yaml.Mapping sound, Yaml.Mapping normal, Context context) {}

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
        return compose(names, directory, environment, List.of()).map(file -> ObjectDefaults.fill(file, directory));
    }

    /** @param including paths of the files that are being read, outermost first */
    Optional<Yaml.Mapping> compose(
            List<String> names, String directory, Environment environment, List<String> including) {
        Optional<Yaml.Mapping> merged = Optional.empty();
        Optional<ComposeReader.VersionedFile> first = Optional.empty();
        Interpolator interpolator = new Interpolator(environment, reading, diagnostics);
        for (String name : names) {
            String path = name.equals(Files.STANDARD_INPUT) ? name : PathNames.resolve(files.workingDirectory(), name);
            Optional<Part> part = read(name, path, directory, environment, interpolator);
            if (part.isEmpty()) {
                continue;
            }
            List<String> within = new ArrayList<>(including);
            within.add(path);
            Yaml.Mapping extended = new ExtendsResolver(this, merger, environment, diagnostics).resolve(part.get());
            Yaml.Mapping whole =
                    new IncludeResolver(this, environment, files, diagnostics).add(extended, part.get(), within);
            MergeTags tags = tags(part.get());
            merged = Optional.of(merged.map(earlier -> merger.merge(tags.earlier(earlier), whole))
                    .orElse(whole));
            ComposeReader.VersionedFile file = part.get().file();
            first.ifPresent(earlier -> VersionCheck.compare(earlier, file, diagnostics));
            first = first.or(() -> Optional.of(file));
        }
        return merged.map(file -> reading.builds() ? BuildForm.withDefaults(file, directory) : file)
                // An included project reads its files with its own variables.
                .map(file -> reading == Reading.PROJECT && !including.isEmpty()
                        ? ProjectMeaning.readFiles(file, context(directory, environment))
                        : file);
    }

    /** The context for work on merged files. */
    Context context(String directory, Environment environment) {
        return new Context(ComposeVersion.LATEST, reading, directory, environment, files, diagnostics);
    }

    /** Reads one file without resolving {@code extends} or {@code include}. */
    Optional<Part> read(
            String name, String path, String directory, Environment environment, Interpolator interpolator) {
        if (read >= Limits.FILES) {
            diagnostics.add(Diagnostic.nowhere(
                    Code.UNREADABLE_FILE, "more than " + Limits.FILES + " compose files, counting included files"));
            complete = false;
            return Optional.empty();
        }
        Optional<ComposeReader.VersionedFile> file = reader.read(read++, name, path);
        if (file.isEmpty()) {
            complete = false;
            return Optional.empty();
        }
        Yaml.Mapping root = reading != Reading.PEER
                ? file.get().tags().own(file.get().root())
                : file.get().root();
        // Compose ignores the version, whatever its type.
        Yaml.Mapping allowed =
                ForbiddenKeys.check(reading == Reading.PROJECT ? root.without("version") : root, reading, diagnostics);
        Yaml.Mapping text = interpolate ? (Yaml.Mapping) interpolator.interpolate(allowed) : allowed;
        if (reading == Reading.PROJECT) {
            text = (Yaml.Mapping) Interpolator.convertLiterals(text);
        }
        if (!PortRangeCheck.passes(text, diagnostics)) {
            complete = false;
            return Optional.empty();
        }
        Yaml.Mapping sound =
                new SchemaCheck(reading, diagnostics).check(text, file.get().version());
        Context context = new Context(file.get().version(), reading, directory, environment, files, diagnostics);
        return Optional.of(new Part(path, file.get(), sound, Normalizer.normalize(sound, context), context));
    }

    Interpolator interpolator(Environment environment) {
        return new Interpolator(environment, reading, diagnostics);
    }

    /** Docker does not support merge tags and ignores them. */
    MergeTags tags(Part part) {
        return part.context().reading() != Reading.PEER ? part.file().tags() : MergeTags.NONE;
    }

    void reportCycle(Span place, String what) {
        diagnostics.add(
                Diagnostic.at(place, Code.CIRCULAR_REFERENCE, what).withLabel("this reference creates a cycle"));
    }
}
