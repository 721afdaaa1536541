package io.stackctl.cli.binds;

import io.stackctl.spec.archive.ArchiveLimits;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Packs the uploads of a stack. As long as their total size exceeds the limit for one deploy, the largest one is
 * repacked so that its contents go to the image store.
 */
final class StackArchives {
    private final SortedMap<String, PackedUpload> packed = new TreeMap<>();

    /** The archive of a bound path, and what is needed to pack it again. */
    record PackedUpload(
            BindSource source, BoundTree tree, Map<String, Boolean> mountPoints, BoundTree.Archive archive) {}

    /** Returns the packed uploads by config name. */
    SortedMap<String, PackedUpload> all() {
        return packed;
    }

    void add(String config, BindSource source, BoundTree tree, Map<String, Boolean> mountPoints) throws BindProblem {
        if (tree.bytes() > ArchiveLimits.UNPACKED_BYTES) {
            packed.put(config, new PackedUpload(source, tree, mountPoints, tree.packLarge(mountPoints)));
        } else {
            packed.put(config, new PackedUpload(source, tree, mountPoints, tree.pack(mountPoints)));
        }
        var limit = " are larger than " + (ArchiveLimits.STACK_BYTES >> 20) + " MiB";
        while (packed.values().stream().mapToLong(StackArchives::size).sum() > ArchiveLimits.STACK_BYTES) {
            var largest = packed.entrySet().stream()
                    .filter(entry -> entry.getValue().archive().largeUpload().isEmpty())
                    .max(Comparator.comparingLong(entry -> size(entry.getValue())))
                    .orElseThrow(() -> BindProblem.invalid(
                            "with `" + source.name() + "`, the manifests of the uploads" + limit,
                            BoundTree.TOO_LARGE_HINT));
            var previous = largest.getValue();
            largest.setValue(new PackedUpload(
                    previous.source(),
                    previous.tree(),
                    previous.mountPoints(),
                    previous.tree().packLarge(previous.mountPoints())));
        }
    }

    private static long size(PackedUpload upload) {
        return upload.archive().content().size();
    }
}
