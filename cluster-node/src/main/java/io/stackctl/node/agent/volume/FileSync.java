package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.PinnedFile.Owner;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Syncs the volume of a single file. A running task goes on writing to the file that it has mounted, even after a sync has
 * replaced that file. A hard link therefore keeps it, so that a rollback can put the very same file back.
 */
public final class FileSync {
    /** Followed by the digest of the project's version from which the linked file started. */
    private static final String LINK_PREFIX = "mounted-";

    private FileSync() {}

    /** As {@link ProjectSync#apply}. {@code mounted} are the archives with which the volume's running tasks started. */
    public static void apply(
            VolumeWriter volume, byte[] archive, List<byte[]> mounted, StoredArchive.Layers layers, Owner owner)
            throws IOException, InvalidArchive {
        ArchiveEntry file = Manifest.read(archive).entries().getLast();
        Set<String> inUse = new TreeSet<>();
        for (byte[] other : mounted) {
            linkName(Manifest.read(other).entries().getLast()).ifPresent(inUse::add);
        }
        String name = VolumeWriter.name(file.path());
        if (file instanceof ArchiveEntry.Regular && VolumeWriter.exists(volume.root(), name)) {
            linkIfInUse(volume, file, inUse);
        }
        ProjectSync.apply(volume, archive, layers, owner);
        try (var journal = volume.directory(SyncJournal.NAME, true)) {
            for (String link : journal.list()) {
                boolean returns = inUse.contains(link) && linkName(file).equals(Optional.of(link));
                if (returns) {
                    Files.move(journal.entry(link), volume.root().entry(name), StandardCopyOption.ATOMIC_MOVE);
                }
                // A rename leaves both names if they are links to one file.
                if (returns || (link.startsWith(LINK_PREFIX) && !inUse.contains(link))) {
                    Files.deleteIfExists(journal.entry(link));
                }
            }
        }
    }

    private static void linkIfInUse(VolumeWriter volume, ArchiveEntry next, Set<String> inUse) throws IOException {
        String name = VolumeWriter.name(next.path());
        try (var journal = volume.directory(SyncJournal.NAME, true)) {
            Optional<String> link = new SyncJournal(journal)
                    .versions()
                    .getFirst()
                    .entryAt(next.path())
                    .flatMap(FileSync::linkName)
                    .filter(current ->
                            inUse.contains(current) && !linkName(next).equals(Optional.of(current)));
            if (link.isPresent()
                    && !VolumeWriter.exists(journal, link.get())
                    && !VolumeWriter.isDirectory(volume.root(), name)) {
                Files.createLink(journal.entry(link.get()), volume.root().entry(name));
            }
        }
    }

    private static Optional<String> linkName(ArchiveEntry entry) {
        return entry instanceof ArchiveEntry.Regular file ? Optional.of(LINK_PREFIX + file.digest()) : Optional.empty();
    }
}
