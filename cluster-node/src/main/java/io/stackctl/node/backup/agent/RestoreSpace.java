package io.stackctl.node.backup.agent;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.text.ByteSizes;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Checks that a node's downloads fit before they begin. Restic allocates each file at once, so a check during the
 * download would notice a full disk only after the running services have.
 */
final class RestoreSpace {
    /** The bytes of the downloads in progress, by device. */
    private final Map<Object, Long> reserved = new HashMap<>();

    private final MirrorCache cache;

    RestoreSpace(MirrorCache cache) {
        this.cache = cache;
    }

    interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    /** Reserves room for one copy of the data in each destination. */
    Reservation reserve(Restic restic, VolumeRestore command, List<Path> destinations)
            throws IOException, InterruptedException {
        if (command.getSkipSpaceCheck()) {
            cache.discardIf(_ -> true);
            return () -> {};
        }
        // The size of the whole snapshot is an upper bound that needs no request to the repository.
        OptionalLong total = number(command, BackupSnapshot.SIZE + "=");
        OptionalLong allocated = number(command, "disk=" + command.getDirectory() + ":");
        if (total.isPresent()) {
            Optional<Reservation> reservation =
                    tryReserve(Math.max(total.getAsLong(), allocated.orElse(0)), destinations);
            if (reservation.isPresent()) {
                return reservation.get();
            }
        }
        long bytes = allocated.isPresent() && Restic.restoresSparseFiles()
                ? allocated.getAsLong()
                : Math.max(allocated.orElse(0), restic.size(command.getSnapshot(), command.getDirectory()));
        Optional<Reservation> reservation = tryReserve(bytes, destinations);
        if (reservation.isPresent()) {
            return reservation.get();
        }
        var free = new ArrayList<String>();
        for (Path destination : destinations) {
            free.add(destination + " ("
                    + ByteSizes.rounded(DiskUsage.of(destination).freeBytes(), 1) + " free)");
        }
        throw new IOException("not enough disk space or inodes to restore " + command.getName() + ": it needs "
                + ByteSizes.rounded(bytes, 1)
                + " and a reserve in " + String.join(" and in ", free)
                + "; free some space, or add --skip-space-check if its files are sparse or compressed");
    }

    private synchronized Optional<Reservation> tryReserve(long bytes, List<Path> destinations) throws IOException {
        var needed = new HashMap<Object, Long>();
        for (Path destination : destinations) {
            Object device = Files.getAttribute(destination, "unix:dev");
            long onDevice = needed.merge(device, bytes, Long::sum) + reserved.getOrDefault(device, 0L);
            cache.makeRoom(onDevice);
            if (!DiskUsage.of(destination).keepsReserveAfter(onDevice)) {
                return Optional.empty();
            }
        }
        needed.forEach((device, amount) -> reserved.merge(device, amount, Long::sum));
        return Optional.of(() -> release(needed));
    }

    private synchronized void release(Map<Object, Long> amounts) {
        amounts.forEach((device, amount) -> reserved.merge(device, -amount, Long::sum));
    }

    private static OptionalLong number(VolumeRestore command, String tagPrefix) {
        return command.getTagsList().stream()
                .filter(tag -> tag.matches(Pattern.quote(tagPrefix) + "[0-9]{1,18}"))
                .mapToLong(tag -> Long.parseLong(tag.substring(tagPrefix.length())))
                .findFirst();
    }
}
