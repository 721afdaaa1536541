package io.stackctl.node.volume.mirror;

import com.google.protobuf.ByteString;
import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.wire.proto.ChangedPages;
import io.stackctl.wire.proto.PageChecksums;
import io.stackctl.wire.proto.PagedFile;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.zip.InflaterInputStream;

/** Updates one file of a copy from a {@link PageSource}, and gives it the mtime with which rsync skips its content. */
record PageTarget(OpenFile file, PagedFile wanted, SyncTunnel tunnel) {
    private static final SecureRandom SEEDS = new SecureRandom();

    void update() throws IOException, InterruptedException {
        Libc libc = file.libc();
        if (file.status().size() > wanted.getSize()) {
            libc.call(Libc.Function.FTRUNCATE, file.descriptor(), wanted.getSize());
        }
        PageChecksums request = readSegment(0);
        while (request.getOffset() < wanted.getSize()) {
            tunnel.send(request.toByteString());
            // Both nodes read at the same time.
            request = readSegment(request.getOffset() + PageHash.SEGMENT_BYTES);
            for (ByteString message = tunnel.receive(); !message.isEmpty(); message = tunnel.receive()) {
                write(ChangedPages.parseFrom(message));
            }
        }
        libc.buffer().bytes().asLongBuffer().put(new long[] {
            wanted.getMtimeSeconds(), wanted.getMtimeNanos(), wanted.getMtimeSeconds(), wanted.getMtimeNanos()
        });
        libc.call(
                Libc.Function.UTIMENSAT,
                Libc.AT_FDCWD,
                libc.string(file.path()),
                libc.buffer().address(),
                0);
    }

    private PageChecksums readSegment(long offset) throws IOException, InterruptedException {
        var request = PageChecksums.newBuilder()
                .setKey(wanted.getKey())
                .setOffset(offset)
                .setSeed(SEEDS.nextLong());
        new PageHash(request.getSeed()).forEachPage(file, offset, (_, _, checksum) -> request.addChecksums(checksum));
        return request.build();
    }

    /** A page that arrives or is written incompletely fails the verification of the file. */
    private void write(ChangedPages changed) throws IOException {
        Libc libc = file.libc();
        var page = new byte[PageHash.PAGE_BYTES];
        try (var pages = new InflaterInputStream(changed.getDeflated().newInput())) {
            for (long offset : changed.getOffsetsList()) {
                int length = pages.readNBytes(page, 0, page.length);
                libc.buffer().bytes().put(0, page);
                libc.call(Libc.Function.PWRITE, file.descriptor(), libc.buffer().address(), length, offset);
            }
        } catch (IOException failure) {
            throw new CopyFailure("cannot write the changed pages: " + failure.getMessage());
        }
    }
}
