package io.stackctl.node.agent.volume;

import io.stackctl.node.agent.volume.PinnedFile.Owner;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.wire.ArchiveCodec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records which project files a volume has. It is a directory in the volume, so it is included when the volume is
 * moved, exported or imported. Containers can change it, so a damaged record counts as missing; the volume's files then
 * count as written by tasks.
 */
record SyncJournal(PinnedFile directory) {
    static final String NAME = ".stackctl";

    private static final String CURRENT = "current";
    private static final String PENDING = "pending-";
    private static final int MAX_PENDING = 16;
    private static final int MODE = 0600;

    /** The project's files at one revision, by path. */
    record Version(Map<String, ArchiveEntry> entries, Optional<Owner> owner) {
        static final Version NONE = new Version(Map.of(), Optional.empty());

        static Version of(Manifest manifest, Optional<Owner> owner) {
            var entries = new TreeMap<String, ArchiveEntry>();
            manifest.entries().forEach(entry -> entries.put(entry.path(), entry));
            return new Version(entries, owner);
        }

        Optional<ArchiveEntry> entryAt(String path) {
            return Optional.ofNullable(entries.get(path));
        }
    }

    /**
     * Returns the version that the last complete sync wrote, followed by the versions of interrupted syncs. Each file
     * may be at any of these versions.
     */
    List<Version> versions() throws IOException {
        var versions = new ArrayList<>(List.of(read(CURRENT)));
        for (var name : pending().stream().limit(MAX_PENDING).toList()) {
            versions.add(read(name));
        }
        return versions;
    }

    private List<String> pending() throws IOException {
        return directory.list().stream()
                .filter(name -> name.startsWith(PENDING))
                .toList();
    }

    private Version read(String name) throws IOException {
        var found = directory.child(name);
        if (found.isEmpty()) {
            return Version.NONE;
        }
        try (var file = found.get()) {
            if (!file.isRegular()) {
                return Version.NONE;
            }
            try (var in = Files.newInputStream(file.path())) {
                var bytes = in.readNBytes(ArchiveLimits.STACK_BYTES);
                var manifest = Manifest.read(bytes);
                int end = manifest.text().length();
                var ids = new String(bytes, end, bytes.length - end, StandardCharsets.US_ASCII).split(":", 2);
                var owner = new Owner(Integer.parseInt(ids[0]), Integer.parseInt(ids[ids.length - 1]));
                return Version.of(manifest, Optional.of(owner));
            }
        } catch (InvalidArchive | NumberFormatException _) {
            return Version.NONE;
        }
    }

    /**
     * Durably records a pending version before the first of its files is written. Returns the argument for {@link
     * #commit}.
     */
    String begin(Manifest manifest, Owner owner) throws IOException {
        var text = (manifest.text() + owner.uid() + ":" + owner.gid()).getBytes(StandardCharsets.US_ASCII);
        var name = PENDING + ArchiveCodec.digest(text);
        VolumeWriter.put(
                directory,
                name,
                owner,
                MODE,
                path -> Files.write(path, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC));
        force();
        return name;
    }

    void commit(String pending) throws IOException {
        FileSystemCalls.syncFileSystem(directory.path());
        for (var name : pending()) {
            if (!name.equals(pending)) {
                Files.deleteIfExists(directory.entry(name));
            }
        }
        Files.move(directory.entry(pending), directory.entry(CURRENT), StandardCopyOption.ATOMIC_MOVE);
        force();
    }

    private void force() throws IOException {
        try (var channel = FileChannel.open(directory.path())) {
            channel.force(true);
        }
    }
}
