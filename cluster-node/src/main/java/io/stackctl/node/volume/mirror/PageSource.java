package io.stackctl.node.volume.mirror;

import com.google.protobuf.ByteString;
import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.wire.proto.ChangedPages;
import io.stackctl.wire.proto.PageChecksums;
import io.stackctl.wire.proto.PagedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Sends the pages of a mirror's large files that differ from those of a {@link PageTarget}. */
public final class PageSource {
    private static final int PAGES_PER_MESSAGE = 32;
    private static final long MIN_FILE_BYTES = 8 << 20;
    private static final int MAX_FILES = 4096;
    private static final int MAX_PATH_LENGTH = 1024;

    private final Path mirror;
    private final Map<Long, String> paths = new HashMap<>();

    public PageSource(Path mirror) {
        this.mirror = mirror;
    }

    /** Selects the files that look like a database's. The others are left to rsync, which also finds data that has shifted. */
    public List<PagedFile> selectFiles() throws IOException, InterruptedException {
        var files = new ArrayList<PagedFile>();
        CopiedFile.forEach(mirror, file -> {
            String path = file.prefix() + file.name();
            FileStatus status = file.status();
            if (isPaged(status) && path.length() <= MAX_PATH_LENGTH && files.size() < MAX_FILES) {
                paths.put(file.key(), path);
                files.add(PagedFile.newBuilder()
                        .setKey(file.key())
                        .setSize(status.size())
                        .setMtimeSeconds(status.mtimeSeconds())
                        .setMtimeNanos(status.mtimeNanos())
                        .build());
            }
        });
        return files;
    }

    private static boolean isPaged(FileStatus status) {
        boolean sparse = status.allocatedBytes() < status.size();
        return status.size() >= MIN_FILE_BYTES
                && status.size() % PageHash.PAGE_BYTES == 0
                && status.links() == 1
                && !sparse;
    }

    public void serve(SyncTunnel tunnel) throws IOException, InterruptedException {
        if (paths.isEmpty()) {
            return;
        }
        try (var libc = new Libc();
                var root = OpenFile.root(libc, mirror)) {
            for (ByteString message = tunnel.receive(); !message.isEmpty(); message = tunnel.receive()) {
                PageChecksums request = PageChecksums.parseFrom(message);
                String path = paths.get(request.getKey());
                if (path == null) {
                    throw new IOException("the target asked for a file that was not offered");
                }
                try (var file = root.openForReading(path)) {
                    sendSegment(file, request, tunnel);
                }
                tunnel.send(SyncTunnel.END_OF_SECTION);
            }
        }
    }

    private static void sendSegment(OpenFile file, PageChecksums request, SyncTunnel tunnel)
            throws IOException, InterruptedException {
        var offsets = new ArrayList<Long>();
        ByteBuffer pages = ByteBuffer.allocate(PAGES_PER_MESSAGE * PageHash.PAGE_BYTES);
        new PageHash(request.getSeed()).forEachPage(file, request.getOffset(), (offset, page, checksum) -> {
            int index = (int) ((offset - request.getOffset()) / PageHash.PAGE_BYTES);
            if (index < request.getChecksumsCount() && request.getChecksums(index) == checksum) {
                return;
            }
            offsets.add(offset);
            if (!pages.put(page).hasRemaining()) {
                flush(offsets, pages, tunnel);
            }
        });
        flush(offsets, pages, tunnel);
    }

    private static void flush(List<Long> offsets, ByteBuffer pages, SyncTunnel tunnel)
            throws IOException, InterruptedException {
        ByteString.Output deflated = ByteString.newOutput();
        try (var deflater = new Deflater(Deflater.BEST_SPEED);
                var output = new DeflaterOutputStream(deflated, deflater, PageHash.PAGE_BYTES)) {
            output.write(pages.array(), pages.arrayOffset(), pages.position());
        }
        tunnel.send(ChangedPages.newBuilder()
                .addAllOffsets(offsets)
                .setDeflated(deflated.toByteString())
                .build()
                .toByteString());
        offsets.clear();
        pages.clear();
    }
}
