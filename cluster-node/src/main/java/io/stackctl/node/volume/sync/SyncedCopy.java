package io.stackctl.node.volume.sync;

import com.google.protobuf.InvalidProtocolBufferException;
import io.stackctl.node.volume.mirror.CopyBaseline;
import io.stackctl.wire.proto.SyncOffer;
import io.stackctl.wire.proto.SyncSeal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;

/** One of the two directories in which a node alternately receives a volume. It is usable only while it has a seal. */
record SyncedCopy(Path directory) {
    Path data() {
        return directory.resolve("data");
    }

    Path stamps() {
        return directory.resolve("stamps");
    }

    private Path sealFile() {
        return directory.resolve("seal");
    }

    Optional<SyncSeal> seal() throws IOException {
        try {
            return Optional.of(SyncSeal.parseFrom(Files.readAllBytes(sealFile())));
        } catch (NoSuchFileException | InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    boolean hasId(String id) throws IOException {
        return seal().filter(seal -> id.equals(seal.getCopy())).isPresent();
    }

    /** Whether the path is the directory that was sealed. An installation moves it away, and may leave other data in its place. */
    boolean isAt(Path path) throws IOException {
        Optional<SyncSeal> seal = seal();
        return seal.isPresent()
                && Files.isDirectory(path)
                && inode(path) == seal.get().getInode();
    }

    boolean isComplete() throws IOException {
        return isAt(data()) && Files.exists(stamps());
    }

    /** Empty if all files must be compared with the source. */
    Optional<CopyBaseline> baseline() throws IOException {
        if (!isComplete() || seal().filter(SyncSeal::getExact).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new CopyBaseline(stamps(), Files.getLastModifiedTime(sealFile()).toInstant()));
    }

    /** Reads only the files that were touched after the copy was sealed. */
    boolean hasChangedBytes() throws IOException, InterruptedException {
        Optional<CopyBaseline> baseline = baseline();
        return baseline.isPresent()
                && seal().orElseThrow().getOffer().getChecksums()
                && baseline.get().findDamage(data()).isPresent();
    }

    /** Must precede any change to the data. */
    void unseal() throws IOException {
        Files.deleteIfExists(sealFile());
        sync(directory);
    }

    /** The data must be on disk already. */
    void sealAs(String id, SyncOffer offer) throws IOException {
        var seal = SyncSeal.newBuilder()
                .setCopy(id)
                .setOffer(offer)
                .setExact(true)
                .setInode(inode(data()))
                .setSealedAtMillis(Instant.now().toEpochMilli());
        Path written = Files.write(directory.resolve("seal.new"), seal.build().toByteArray());
        sync(written);
        Files.move(written, sealFile(), StandardCopyOption.ATOMIC_MOVE);
        sync(directory);
    }

    private static long inode(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    private static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
