package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.SyncJournal.Version;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.project.Placeholders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares a volume with the project's files that {@link ProjectSync} has put there. */
public final class ProjectFiles {

    private ProjectFiles() {}

    /** No sync may run meanwhile. {@code mountPoints} are as for {@link TreeScan}. */
    public static MountContents compare(Path directory, Set<String> mountPoints) throws IOException {
        try (var root = PinnedFile.of(directory)) {
            List<Version> versions = versions(root);
            List<ArchiveEntry> files = versions.getFirst().entries().values().stream()
                    .filter(entry -> !(entry instanceof ArchiveEntry.Directory))
                    .toList();
            var found = new HashSet<String>();
            try (var scan = new TreeScan(directory, mountPoints, path -> found.add("./" + path))) {
                while (!scan.advance(1)) {
                    if (scan.files() > files.size()) {
                        return MountContents.WRITTEN;
                    }
                }
            }
            for (ArchiveEntry file : files) {
                found.remove(file.path());
                if (!isUnchanged(root, file)) {
                    return MountContents.WRITTEN;
                }
            }
            if (!found.isEmpty() || versions.size() > 1) {
                return MountContents.WRITTEN;
            }
            return files.stream().anyMatch(ProjectFiles::hasContent) ? MountContents.ORIGINAL : MountContents.EMPTY;
        }
    }

    private static List<Version> versions(PinnedFile root) throws IOException {
        Optional<PinnedFile> journal = root.child(SyncJournal.NAME);
        if (journal.isEmpty()) {
            return List.of(Version.NONE);
        }
        try (var directory = journal.get()) {
            return directory.isDirectory() ? new SyncJournal(directory).versions() : List.of(Version.NONE);
        }
    }

    private static boolean isUnchanged(PinnedFile root, ArchiveEntry file) throws IOException {
        Optional<PinnedFile> parent = root.descendant(VolumeWriter.parent(file.path()));
        if (parent.isEmpty()) {
            return false;
        }
        try (var directory = parent.get()) {
            return directory.isDirectory() && directory.hasMatchingEntry(VolumeWriter.name(file.path()), file);
        }
    }

    private static boolean hasContent(ArchiveEntry entry) {
        return entry instanceof ArchiveEntry.Regular file
                && file.size() > 0
                && !Placeholders.includes(VolumeWriter.name(file.path()));
    }
}
