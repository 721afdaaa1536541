package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.storage.KeptNames;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Tells a repeated restore whether its data is already in place. It is written before the swap, and identifies the
 * restored files themselves, so it is right wherever the daemon stops, and void once anything writes to them.
 *
 * @param keptSuffix ends the name under which the replaced data is kept; empty if there was none
 */
record RestoreReceipt(String source, String fingerprint, String keptSuffix) {
    static RestoreReceipt of(VolumeRestore command, String fingerprint, String keptSuffix) {
        return new RestoreReceipt(sourceOf(command), fingerprint, keptSuffix);
    }

    private static String sourceOf(VolumeRestore command) {
        return command.getSnapshot() + "/" + command.getDirectory();
    }

    /** Empty unless the last restore was from the command's backup. */
    static Optional<RestoreReceipt> read(Path file, VolumeRestore command) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        return lines.size() == 3 && lines.getFirst().equals(sourceOf(command))
                ? Optional.of(of(command, lines.get(1), lines.get(2)))
                : Optional.empty();
    }

    void write(Path file) throws IOException {
        DurableFiles.replace(
                file, String.join("\n", source, fingerprint, keptSuffix, "").getBytes(StandardCharsets.ISO_8859_1));
    }

    boolean describes(VolumeDirectory directory, VolumeRestore command) throws IOException {
        return fingerprint.equals(fingerprintOf(directory.path(), command));
    }

    /** Survives a rename of the directory, and the restores of the host directories in it. */
    static String fingerprintOf(Path directory, VolumeRestore command) throws IOException {
        Path root = directory.resolve(".");
        long sum = 0;
        try (var walk = Files.walk(root)) {
            for (var files = walk.iterator(); files.hasNext(); ) {
                Path file = files.next();
                String name = root.relativize(file).toString();
                if (command.getNestedPathsList().stream().noneMatch(nested -> belongsTo(name, nested))) {
                    sum += hash(name, file);
                }
            }
        } catch (UncheckedIOException failure) {
            throw new IOException("cannot read " + directory + ": " + failure.getMessage(), failure);
        }
        return Long.toHexString(sum);
    }

    private static boolean belongsTo(String name, String nested) {
        return (name + "/").startsWith(nested + "/")
                || name.startsWith(nested + KeptNames.REPLACED_INFIX)
                || name.startsWith(nested + DirectoryTarget.STAGING_SUFFIX);
    }

    private static long hash(String name, Path file) throws IOException {
        String attributes =
                Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? "unix:ino,mode,uid,gid" : "unix:ino,size,ctime";
        String entry = name + new TreeMap<>(Files.readAttributes(file, attributes, LinkOption.NOFOLLOW_LINKS));
        return UUID.nameUUIDFromBytes(entry.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }
}
