package io.stackctl.compose;

import io.stackctl.cluster.DeployInput;
import io.stackctl.compose.Composition.NormalizedFile;
import io.stackctl.yaml.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers the files of one load, to tell which files and variables determine each setting of a service. */
public final class InputTrace {
    /**
     * A file or variable that determines a setting.
     *
     * @param kind {@code OVERRIDE} for every compose file but the one that first defines the service
     * @param name a variable's name, or a file's absolute path
     * @param supplied false for a variable that is empty or unset, and for an absent file
     */
    public record Use(DeployInput.Kind kind, String name, boolean supplied, Fallback fallback) {
        public Use(DeployInput.Kind kind, String name, boolean supplied) {
            this(kind, name, supplied, Fallback.UNSTATED);
        }
    }

    /** What a compose file puts in place of a variable that is missing. */
    public enum Fallback {
        DEFAULT,
        NONE,
        /** The use is no reference in a compose file, or the variable has a value. */
        UNSTATED
    }

    /** {@code namedPath} is that of the file on the command line that is, or includes, {@code file}. */
    record Merged(String namedPath, NormalizedFile file) {}

    private final Map<String, NormalizedFile> byPath = new HashMap<>();
    private final List<Merged> merged = new ArrayList<>();
    private final Map<Source, List<Merged>> included = new HashMap<>();

    InputTrace() {}

    /** Returns the name that a {@link Use} has for a file on the command line. */
    public static String pathOf(String name, String workingDirectory) {
        return name.equals(Files.STANDARD_INPUT) ? name : PathNames.resolve(workingDirectory, name);
    }

    /** Returns the uses of a service by setting, with the names of {@code InputSettings}. */
    public Map<String, List<Use>> of(String service) {
        return new ServiceTrace(this).trace(service);
    }

    void addRead(NormalizedFile file) {
        byPath.put(file.path(), file);
    }

    void addMerged(String namedPath, NormalizedFile file) {
        merged.add(new Merged(namedPath, file));
    }

    /**
     * Records that the files from index {@code from} of {@link #merged} belong to an {@code include} entry. They move before
     * the files of the earlier entries, which override them.
     */
    void markIncluded(NormalizedFile including, int from) {
        List<Merged> all = merged.subList(from - includedBy(including).size(), merged.size());
        Collections.rotate(all, merged.size() - from);
        included.put(including.file().root().span().source(), List.copyOf(all));
    }

    List<Merged> includedBy(NormalizedFile including) {
        return included.getOrDefault(including.file().root().span().source(), List.of());
    }

    /** Returns the files in an order in which each overrides the earlier ones. */
    List<Merged> merged() {
        return merged;
    }

    Optional<NormalizedFile> file(String path) {
        return Optional.ofNullable(byPath.get(path));
    }
}
