package io.stackctl.plan;

import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The mounts of a service, indexed by path and by volume. Paths are {@link MountContent#normalize normalized}. */
final class MountTable {
    private final List<Mount> mounts;
    private final List<MountContent> contents;

    /** The positions in {@link #mounts} by path. They include the mounts that have no content. */
    private final SortedMap<String, List<Integer>> positions = new TreeMap<>();

    private final Map<String, List<MountContent>> byPath = new TreeMap<>();
    private final Map<String, MountContent> firstByVolume = new TreeMap<>();

    MountTable(ServiceSpec spec) {
        mounts = Mounts.of(spec);
        contents = MountContent.of(spec);
        for (int position = 0; position < mounts.size(); position++) {
            positions.computeIfAbsent(pathAt(position), _ -> new ArrayList<>()).add(position);
        }
        for (MountContent content : contents) {
            byPath.computeIfAbsent(content.target(), _ -> new ArrayList<>()).add(content);
            firstByVolume.putIfAbsent(content.volume(), content);
        }
    }

    List<MountContent> contents() {
        return contents;
    }

    Set<String> volumes() {
        return firstByVolume.keySet();
    }

    /** One path may have a separate volume per replica. */
    List<MountContent> at(String path) {
        return byPath.getOrDefault(path, List.of());
    }

    Optional<MountContent> firstMountOf(String volume) {
        return Optional.ofNullable(firstByVolume.get(volume));
    }

    /** Whether a mount at exactly that path shows the directory that {@code data} has there. */
    boolean shows(MountContent data, String path) {
        return at(path).stream().anyMatch(other -> data.sameAt(path, other));
    }

    /** Whether the data's path shows the same directory, through a mount at that path or above it. */
    boolean keepsAtItsPath(MountContent data) {
        return pathAndParents(data.target()).stream()
                .flatMap(path -> at(path).stream())
                .anyMatch(other -> data.sameAt(data.target(), other));
    }

    /** Whether the data's volume is mounted at its path as a disposable volume. */
    boolean hasAsDisposable(MountContent data) {
        return positions.getOrDefault(data.target(), List.of()).stream()
                .map(mounts::get)
                .anyMatch(mount -> mount.disposable() && mount.source().equals(data.volume()));
    }

    /** The paths of the mounts inside the data's directory, in the order of the spec. */
    List<String> pathsInside(MountContent data) {
        // The digit zero is the character after the slash.
        return positions.subMap(data.target() + "/", data.target() + "0").values().stream()
                .flatMap(List::stream)
                .sorted()
                .map(this::pathAt)
                .toList();
    }

    /** Whether a mount inside the data's directory covers the path. */
    boolean hides(MountContent data, String path) {
        return pathAndParents(path).stream()
                .anyMatch(parent -> parent.length() > data.target().length() && positions.containsKey(parent));
    }

    private String pathAt(int position) {
        return MountContent.normalize(mounts.get(position).target());
    }

    private static List<String> pathAndParents(String path) {
        var paths = new ArrayList<>(List.of(path));
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            paths.add(path.substring(0, slash));
        }
        return paths;
    }
}
