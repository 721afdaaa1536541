package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Slot;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the volumes and host directories that services would have in common with other stacks. */
public final class CrossStackStorage {
    /** A service that would run on the data of the same program in another stack. */
    public record Duplicate(String service, String volume, String otherService, String otherStack) {}

    /** One mount of a service. {@code stack} is empty for a standalone service. */
    private record Use(String stack, ServiceSpec spec, MountSpec mount, WrittenStorage storage) {
        boolean sharesWith(Use other) {
            if (stack.equals(other.stack) || !storage.name().equals(other.storage.name())) {
                return false;
            }
            // Reading a host directory is routine for log collectors and monitors.
            return mount instanceof MountSpec.Bind ? writes() && other.writes() : writes() || other.writes();
        }

        boolean duplicates(Use other) {
            return sharesWith(other)
                    && writesOwnVolume()
                    && other.writesOwnVolume()
                    && target().equals(other.target())
                    && (repository().equals(other.repository()) || builtName().equals(other.builtName()));
        }

        boolean writes() {
            return !mount.readOnly();
        }

        /** An external volume has no stack label. */
        boolean writesOwnVolume() {
            return writes()
                    && mount instanceof MountSpec.Volume volume
                    && volume.labels().containsKey(Namespace.LABEL);
        }

        String target() {
            return mount.target().replaceFirst("/+$", "");
        }

        /** The image without its version, because a preview usually runs another one. */
        String repository() {
            String image = spec.container().image().replace(StoredReference.PREFIX, "");
            return StoredReference.normalize(image.replaceFirst("@.*", "")).replaceFirst(":[^:/]*$", "");
        }

        /** The image that a project builds is named after the project. */
        String builtName() {
            return repository().replaceFirst("^" + Pattern.quote(stack) + "[-_]", "-");
        }
    }

    private final List<Use> planned;
    private final Map<String, List<Use>> existing = new TreeMap<>();

    /** {@code specs} are planned for {@code stack}, which is empty for a standalone service. */
    public CrossStackStorage(ClusterState state, String stack, Collection<ServiceSpec> specs) {
        this.planned = specs.stream().flatMap(spec -> uses(stack, spec)).toList();
        if (!planned.isEmpty()) {
            uses(state)
                    .forEach(use -> existing.computeIfAbsent(use.storage().name(), _ -> new ArrayList<>())
                            .add(use));
        }
    }

    /** The current uses of the same storage. */
    private Stream<Use> existingUsesOf(Use use) {
        return existing.getOrDefault(use.storage().name(), List.of()).stream();
    }

    /** The evident second instances, except on volumes that the stack already mounts. */
    public List<Duplicate> duplicates() {
        return planned.stream()
                .filter(use -> !use.stack().isEmpty() && !isAlreadyMounted(use))
                .flatMap(use -> existingUsesOf(use)
                        .filter(use::duplicates)
                        .limit(1)
                        .map(other -> new Duplicate(
                                use.spec().name(),
                                use.storage().name(),
                                other.spec().name(),
                                other.stack())))
                .distinct()
                .toList();
    }

    /** One warning for each volume or directory and each other stack that uses it. */
    public List<String> warnings() {
        var users = new TreeMap<String, SortedSet<String>>();
        for (Use use : planned) {
            existingUsesOf(use)
                    .filter(use::sharesWith)
                    .forEach(other -> users.computeIfAbsent(describe(other), _ -> new TreeSet<>())
                            .add(other.spec().name()));
        }
        return users.entrySet().stream()
                .map(shared -> shared.getKey() + " (" + String.join(", ", shared.getValue())
                        + "); on the same node or shared storage, both use the same data")
                .toList();
    }

    private static String describe(Use other) {
        return other.storage().description() + " is also used by stack " + other.stack();
    }

    private boolean isAlreadyMounted(Use use) {
        return existingUsesOf(use).anyMatch(other -> other.stack().equals(use.stack()));
    }

    private static List<Use> uses(ClusterState state) {
        return state.services()
                .values()
                .filter(service -> !service.removing())
                .flatMap(service -> state.specs().get(service.spec()).stream()
                        .flatMap(spec -> uses(OwningStack.of(state, service), spec)))
                .filter(use -> !use.stack().isEmpty())
                .toList();
    }

    /** One-off commands are left out, because they only follow their service. */
    private static Stream<Use> uses(String stack, ServiceSpec spec) {
        if (RunOnce.source(spec).isPresent()) {
            return Stream.empty();
        }
        return AnonymousVolumes.mounts(spec).stream()
                .flatMap(mount -> WrittenStorage.behind(spec, Mounts.of(spec, mount), new Slot.Replica(1)).stream()
                        .map(storage -> new Use(stack, spec, mount, storage)));
    }
}
