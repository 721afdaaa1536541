package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.PinnedFile.Owner;
import io.stackctl.node.agent.volume.SyncJournal.Version;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Applies the changes of a project's files to a volume that tasks also write to. It touches only the paths that the project changed
 * since the last sync, and it deletes or overwrites only content that came from the project.
 */
public final class ProjectSync {
    private final VolumeWriter volume;
    private final List<Version> previousVersions;
    private final Owner owner;

    private ProjectSync(VolumeWriter volume, List<Version> previousVersions, Owner owner) {
        this.volume = volume;
        this.previousVersions = previousVersions;
        this.owner = owner;
    }

    /** The owner of the project's files in the volume: {@code ofNewVolume} if it is empty, and {@code otherwise} if it has none of them. */
    public static Owner lastOwner(VolumeWriter volume, Owner ofNewVolume, Owner otherwise)
            throws IOException, InvalidArchive {
        if (volume.root().list().isEmpty()) {
            return ofNewVolume;
        }
        try (var directory = volume.directory(SyncJournal.NAME, true)) {
            return new SyncJournal(directory)
                    .versions().stream()
                            .flatMap(version -> version.owner().stream())
                            .findFirst()
                            .orElse(otherwise);
        }
    }

    /**
     * Syncs the volume to the archive's files. This is idempotent: after an interruption, a sync to this or any other
     * version completes the work.
     */
    public static void apply(VolumeWriter volume, byte[] archive, StoredArchive.Layers layers, Owner owner)
            throws IOException, InvalidArchive {
        var manifest = Manifest.read(archive);
        if (!(manifest.entries().getFirst() instanceof ArchiveEntry.Directory root)) {
            throw new InvalidArchive("it is not a directory");
        }
        if (volume.root().list().isEmpty()) {
            volume.root().setOwner(owner);
            volume.root().setMode(root.mode());
        }
        try (var directory = volume.directory(SyncJournal.NAME, true)) {
            var journal = new SyncJournal(directory);
            var desired = Version.of(manifest, Optional.of(owner));
            var previousVersions = journal.versions();
            if (previousVersions.equals(List.of(desired))) {
                return;
            }
            var pending = journal.begin(manifest, owner);
            var sync = new ProjectSync(volume, previousVersions, owner);
            sync.deleteObsolete(desired);
            ArchiveCodec.unpack(archive, layers, sync::update);
            journal.commit(pending);
        }
    }

    /**
     * Whether a sync would put an empty file in place of the one that a single file's volume has. A client sends an empty
     * file if it has no content for the volume.
     */
    public static boolean wouldEmptyFile(VolumeWriter volume, byte[] archive) throws IOException, InvalidArchive {
        if (!(Manifest.read(archive).entries().getLast() instanceof ArchiveEntry.Regular file) || file.size() > 0) {
            return false;
        }
        if (!VolumeWriter.exists(volume.root(), VolumeWriter.name(file.path()))) {
            return false;
        }
        try (var directory = volume.directory(SyncJournal.NAME, true)) {
            return !hasSameContent(new SyncJournal(directory).versions(), file);
        }
    }

    private static boolean hasSameContent(List<Version> versions, ArchiveEntry entry) {
        return versions.stream()
                .allMatch(version -> version.entryAt(entry.path())
                        .filter(old -> withoutMode(old).equals(withoutMode(entry)))
                        .isPresent());
    }

    private static boolean isReserved(String path) {
        return (path + "/").startsWith("./" + SyncJournal.NAME + "/");
    }

    /**
     * Deletes the paths that are no longer in the project, except files that a task changed and directories that are
     * not empty.
     */
    private void deleteObsolete(Version desired) throws IOException {
        var paths = new TreeSet<String>();
        previousVersions.forEach(version -> paths.addAll(version.entries().keySet()));
        paths.removeIf(path -> desired.entryAt(path).isPresent() || isReserved(path));
        for (var path : paths.reversed()) {
            var parent = volume.root().descendant(VolumeWriter.parent(path));
            if (parent.isPresent()) {
                try (var directory = parent.get()) {
                    if (directory.isDirectory() && isFromProject(directory, path)) {
                        var _ = tryDelete(directory, path);
                    }
                }
            }
        }
    }

    private static boolean tryDelete(PinnedFile directory, String path) throws IOException {
        try {
            Files.deleteIfExists(directory.entry(VolumeWriter.name(path)));
            return true;
        } catch (DirectoryNotEmptyException _) {
            return false;
        }
    }

    private boolean isFromProject(PinnedFile directory, String path) throws IOException {
        for (var version : previousVersions) {
            var entry = version.entryAt(path);
            if (entry.isPresent() && directory.hasMatchingEntry(VolumeWriter.name(path), entry.get())) {
                return true;
            }
        }
        return false;
    }

    private void update(ArchiveEntry entry, InputStream content) throws IOException {
        if (isReserved(entry.path())) {
            return;
        }
        if (!hasSameContent(previousVersions, entry) && !entry.path().equals(ArchiveEntry.ROOT)) {
            write(entry, content);
        }
        updateAttributes(entry);
    }

    private void write(ArchiveEntry entry, InputStream content) throws IOException {
        var name = VolumeWriter.name(entry.path());
        try (var directory = volume.directory(VolumeWriter.parent(entry.path()), true)) {
            if (directory.hasMatchingEntry(name, entry)) {
                return;
            }
            if (VolumeWriter.exists(directory, name)) {
                // A rename replaces a file atomically, but cannot replace a directory or put one in a file's place.
                boolean replaceableByRename =
                        !(entry instanceof ArchiveEntry.Directory) && !VolumeWriter.isDirectory(directory, name);
                if (!isFromProject(directory, entry.path())
                        || !(replaceableByRename || tryDelete(directory, entry.path()))) {
                    volume.renameAside(directory, entry.path());
                }
            }
            VolumeWriter.put(directory, name, owner, mode(entry), path -> create(path, entry, content));
        }
    }

    private static void create(Path path, ArchiveEntry entry, InputStream content) throws IOException {
        switch (entry) {
            case ArchiveEntry.Directory _ -> Files.createDirectory(path);
            case ArchiveEntry.Regular _ -> {
                try (var file = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
                    content.transferTo(file);
                }
            }
            case ArchiveEntry.Link link -> Files.createSymbolicLink(path, Path.of(link.target()));
        }
    }

    /** A mode or owner that a task has set is kept until the project changes that file's mode or owner. */
    private void updateAttributes(ArchiveEntry entry) throws IOException {
        boolean newMode = previousVersions.stream()
                .flatMap(version -> version.entryAt(entry.path()).stream())
                .anyMatch(old -> mode(old) != mode(entry));
        boolean newOwner = previousVersions.stream()
                .flatMap(version -> version.owner().stream())
                .anyMatch(old -> !old.equals(owner));
        var found = newMode || newOwner ? volume.root().descendant(entry.path()) : Optional.<PinnedFile>empty();
        if (found.isPresent()) {
            try (var file = found.get()) {
                if (newOwner) {
                    file.setOwner(owner);
                }
                if (newMode && !(entry instanceof ArchiveEntry.Link)) {
                    file.setMode(mode(entry));
                }
            }
        }
    }

    private static int mode(ArchiveEntry entry) {
        return switch (entry) {
            case ArchiveEntry.Directory directory -> directory.mode();
            case ArchiveEntry.Regular file -> file.mode();
            case ArchiveEntry.Link _ -> 0;
        };
    }

    private static ArchiveEntry withoutMode(ArchiveEntry entry) {
        return switch (entry) {
            case ArchiveEntry.Directory _ -> new ArchiveEntry.Directory(entry.path(), 0);
            case ArchiveEntry.Regular file -> new ArchiveEntry.Regular(file.path(), 0, file.size(), file.digest());
            case ArchiveEntry.Link _ -> entry;
        };
    }
}
