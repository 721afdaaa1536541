package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.SyncJournal.Version;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Merges the changes that a task made to its writable copy of an upload (a bind-mounted file or directory that the CLI
 * sent to the cluster) into the volume that replaces the copy.
 */
public final class CopyImport {

    private final VolumeWriter volume;
    private final Version uploaded;
    private final String destination;

    private CopyImport(VolumeWriter volume, Version uploaded, String destination) {
        this.volume = volume;
        this.uploaded = uploaded;
        this.destination = destination;
    }

    /**
     * Merges {@code copy} into the volume. If the volume has a conflicting version of a file, the task's version is
     * saved next to it under another name.
     *
     * @param uploaded the manifest of the copy's initial content; if empty, every file counts as written by the task
     * @param subpath the copy's path within the volume
     */
    public static void apply(VolumeWriter volume, Path copy, Optional<Manifest> uploaded, Optional<String> subpath)
            throws IOException {
        var start = uploaded.map(manifest -> Version.of(manifest, Optional.empty()));
        var merge = new CopyImport(
                volume,
                start.orElse(Version.NONE),
                subpath.map(path -> "./" + path).orElse(ArchiveEntry.ROOT));
        if (subpath.isPresent() || Files.isDirectory(copy)) {
            try (var parent = PinnedFile.of(copy.resolve("..").normalize())) {
                merge.add(parent, String.valueOf(copy.getFileName()), ArchiveEntry.ROOT);
            }
            FileSystemCalls.syncFileSystem(volume.root().path());
        }
    }

    private void add(PinnedFile parent, String name, String path) throws IOException {
        if (path.length() > ArchiveLimits.PATH_LENGTH) {
            throw new IOException("a path is longer than " + ArchiveLimits.PATH_LENGTH + " characters");
        }
        var found = parent.child(name);
        if (found.isEmpty()) {
            return;
        }
        try (var source = found.get()) {
            var original = uploaded.entryAt(path);
            boolean writtenByTask = original.isEmpty() || !parent.hasMatchingEntry(name, original.get());
            if (source.isDirectory()) {
                addDirectory(source, path, writtenByTask);
            } else if (writtenByTask && source.isRegular()) {
                var entry =
                        new ArchiveEntry.Regular(path, 0, Math.toIntExact(Files.size(source.path())), source.digest());
                put(source, entry, target -> {
                    try (var in = Files.newInputStream(source.path())) {
                        Files.copy(in, target);
                    }
                });
            } else if (writtenByTask && Files.isSymbolicLink(parent.entry(name))) {
                var target = Files.readSymbolicLink(parent.entry(name));
                put(
                        source,
                        new ArchiveEntry.Link(path, target.toString()),
                        link -> Files.createSymbolicLink(link, target));
            }
        }
    }

    private void addDirectory(PinnedFile source, String path, boolean writtenByTask) throws IOException {
        if (writtenByTask) {
            volume.directory(pathInVolume(path), true).close();
        }
        var names = source.list();
        for (var child : names) {
            if (!pathInVolume(path + "/" + child).equals("./" + SyncJournal.NAME)) {
                add(source, child, path + "/" + child);
            }
        }
        var existing = volume.root().descendant(pathInVolume(path));
        if (existing.isEmpty()) {
            return;
        }
        try (var directory = existing.get()) {
            if (!directory.isDirectory()) {
                return;
            }
            // Copy the owner and mode too, because an entrypoint often changes the directory's owner to the
            // application's user.
            directory.setOwner(source.owner());
            directory.setMode(source.mode());
            for (var child : directory.list()) {
                var deleted = uploaded.entryAt(path + "/" + child)
                        .filter(entry -> !(entry instanceof ArchiveEntry.Directory) && !names.contains(child));
                if (deleted.isPresent() && directory.hasMatchingEntry(child, deleted.get())) {
                    Files.delete(directory.entry(child));
                }
            }
        }
    }

    private void put(PinnedFile source, ArchiveEntry entry, VolumeWriter.EntryCreator content) throws IOException {
        var path = pathInVolume(entry.path());
        var name = VolumeWriter.name(path);
        try (var directory = volume.directory(VolumeWriter.parent(path), true)) {
            if (directory.hasMatchingEntry(name, entry)) {
                return;
            }
            var original = uploaded.entryAt(entry.path()).filter(old -> !(old instanceof ArchiveEntry.Directory));
            boolean canUseOriginalName = !VolumeWriter.exists(directory, name)
                    || (entry.path().equals(ArchiveEntry.ROOT) && isBeginningOf(source, directory, name))
                    || (original.isPresent() && directory.hasMatchingEntry(name, original.get()));
            if (canUseOriginalName && entry.path().equals(ArchiveEntry.ROOT) && overwrite(directory, name, source)) {
                return;
            }
            VolumeWriter.put(
                    directory,
                    canUseOriginalName ? name : volume.savedName(directory, path),
                    source.owner(),
                    source.mode(),
                    content);
        }
    }

    /** True for the empty file of a new volume, and for what an interrupted {@link #overwrite} has left. */
    private static boolean isBeginningOf(PinnedFile source, PinnedFile directory, String name) throws IOException {
        Optional<PinnedFile> found = directory.child(name);
        if (found.isEmpty()) {
            return false;
        }
        try (var file = found.get()) {
            return file.isRegular()
                    && (Files.size(file.path()) == 0
                            || (source.isRegular()
                                    && Files.mismatch(file.path(), source.path()) == Files.size(file.path())));
        }
    }

    /** Another service may have mounted the file already, and would go on writing to one that a rename has replaced. */
    private static boolean overwrite(PinnedFile directory, String name, PinnedFile source) throws IOException {
        Optional<PinnedFile> found = directory.child(name);
        if (found.isEmpty()) {
            return false;
        }
        try (var file = found.get()) {
            if (!file.isRegular() || !source.isRegular()) {
                return false;
            }
            try (var out = Files.newOutputStream(file.path())) {
                Files.copy(source.path(), out);
            }
            if (!AccessList.exists(file)) {
                file.setOwner(source.owner());
                file.setMode(source.mode());
            }
            return true;
        }
    }

    private String pathInVolume(String path) {
        return destination + path.substring(ArchiveEntry.ROOT.length());
    }
}
