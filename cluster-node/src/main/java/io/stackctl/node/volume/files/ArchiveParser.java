package io.stackctl.node.volume.files;

import io.stackctl.node.volume.files.ContentChecksum.Content;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringTokenizer;

/**
 * Computes the checksum of each file in a tar stream, independently of the tar program. It reads the V7, ustar, GNU and
 * pax formats. Each step says how many bytes it expects, and which step follows them.
 */
final class ArchiveParser implements AutoCloseable {
    private static final int MAX_HEADER_BYTES = 16 << 20;
    private static final int MAX_DIGITS = 20;

    private final Visitor<ArchiveMember> members;

    /** What extended headers have said about the next member. */
    private final Map<String, String> extended = new HashMap<>();

    private final SparseMap sparseMap;
    private long position;
    private long remaining;
    private Visitor<ByteBuffer> consumer = _ -> {};
    private Step next = this::nextHeader;
    private boolean ended;
    private Optional<IOException> failure = Optional.empty();

    interface Visitor<T> {
        void accept(T value) throws IOException;
    }

    private interface Step {
        void run() throws IOException;
    }

    ArchiveParser(Path temporaryDirectory, Visitor<ArchiveMember> members) {
        this.sparseMap = new SparseMap(temporaryDirectory);
        this.members = members;
    }

    /** A failure waits for {@link #finish}, because tar explains an invalid archive better. */
    void add(byte[] part, int length) {
        try {
            int offset = 0;
            while (!ended && failure.isEmpty() && (remaining == 0 || offset < length)) {
                if (remaining == 0) {
                    next.run();
                    continue;
                }
                int count = (int) Math.min(remaining, length - offset);
                consumer.accept(ByteBuffer.wrap(part, offset, count));
                offset += count;
                position += count;
                remaining -= count;
            }
        } catch (NumberFormatException _) {
            failure = Optional.of(invalid("an invalid number"));
        } catch (IOException cause) {
            failure = Optional.of(cause);
        }
    }

    void finish() throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
        require(ended, "no end marker");
    }

    @Override
    public void close() throws IOException {
        sparseMap.close();
    }

    private void expect(long bytes, Visitor<ByteBuffer> visitor, Step then) throws IOException {
        require(bytes >= 0, "a negative size");
        remaining = bytes;
        consumer = visitor;
        next = then;
    }

    private void expectText(long bytes, Visitor<String> then) throws IOException {
        require(bytes <= MAX_HEADER_BYTES, "an oversized header");
        var text = new ByteArrayOutputStream();
        expect(
                bytes,
                data -> text.write(data.array(), data.arrayOffset() + data.position(), data.remaining()),
                () -> then.accept(text.toString(StandardCharsets.ISO_8859_1)));
    }

    private void skipPadding(Step then) throws IOException {
        expect(Math.floorMod(-position, TarHeader.BYTES), _ -> {}, then);
    }

    private void nextHeader() throws IOException {
        skipPadding(() -> expectText(TarHeader.BYTES, block -> readHeader(new TarHeader(block))));
    }

    private void readHeader(TarHeader header) throws IOException {
        if (header.endsArchive()) {
            ended = true;
            return;
        }
        switch (header.type()) {
            case 'x', 'X' -> expectText(header.size(), this::readPaxRecords);
            case 'L' -> readLongName(header, "path");
            case 'K' -> readLongName(header, "linkpath");
            // A global header, or the archive's label.
            case 'g', 'V' -> expect(header.size(), _ -> {}, this::nextHeader);
            // Links, devices, directories and pipes.
            case '1', '2', '3', '4', '5', '6' -> endMember(header, Optional.empty());
            // A directory of an incremental archive.
            case 'D' -> expect(header.size(), _ -> {}, () -> endMember(header, Optional.empty()));
            case 'S' -> readGnuMap(header, false, () -> readContents(header, header.sparseSize()));
            default -> readFile(header);
        }
    }

    private void readLongName(TarHeader header, String key) throws IOException {
        expectText(header.size(), name -> {
            extended.putIfAbsent(key, TarHeader.untilNul(name));
            nextHeader();
        });
    }

    /** Each record is {@code LENGTH KEY=VALUE} and a newline. */
    private void readPaxRecords(String records) throws IOException {
        for (int start = 0; start < records.length() && records.charAt(start) != 0; ) {
            int space = records.indexOf(' ', start);
            int equals = records.indexOf('=', start);
            require(start < space && space < equals, "an invalid extended header");
            int end = start + Integer.parseInt(records, start, space, 10);
            require(equals + 1 < end && end <= records.length(), "an invalid extended header");
            readPaxRecord(
                    records.substring(space + 1, equals), TarHeader.untilNul(records.substring(equals + 1, end - 1)));
            start = end;
        }
        nextHeader();
    }

    private void readPaxRecord(String key, String value) throws IOException {
        switch (key) {
            case "path", "linkpath", "size", "GNU.sparse.name", "GNU.sparse.major", "GNU.sparse.size" ->
                extended.put(key, value);
            case "GNU.sparse.realsize" -> extended.put("GNU.sparse.size", value);
            case "GNU.sparse.offset", "GNU.sparse.numbytes", "GNU.sparse.map" -> {
                for (var numbers = new StringTokenizer(value, ","); numbers.hasMoreTokens(); ) {
                    sparseMap.add(Long.parseLong(numbers.nextToken()));
                }
            }
            default -> {}
        }
    }

    private void readFile(TarHeader header) throws IOException {
        if (name(header).endsWith("/")) {
            // The V7 format has no type for directories.
            endMember(header, Optional.empty());
            return;
        }
        long stored = extendedNumber("size", header.size());
        long size = extendedNumber("GNU.sparse.size", stored);
        if (extendedNumber("GNU.sparse.major", 0) > 0) {
            readDecimalLine("", regions -> readPaxMap(2 * regions, () -> readContents(header, size)));
            return;
        }
        if (sparseMap.unread() == 0) {
            sparseMap.add(0);
            sparseMap.add(stored);
        }
        readContents(header, size);
    }

    private void readGnuMap(TarHeader block, boolean continuation, Step then) throws IOException {
        for (long number : block.sparseMap(continuation).toArray()) {
            sparseMap.add(number);
        }
        if (block.sparseMapContinues(continuation)) {
            expectText(TarHeader.BYTES, more -> readGnuMap(new TarHeader(more), true, then));
        } else {
            then.run();
        }
    }

    private void readPaxMap(long numbers, Step then) throws IOException {
        if (numbers == 0) {
            skipPadding(then);
            return;
        }
        readDecimalLine("", number -> {
            sparseMap.add(number);
            readPaxMap(numbers - 1, then);
        });
    }

    private void readDecimalLine(String digits, Visitor<Long> then) throws IOException {
        require(digits.length() <= MAX_DIGITS, "an invalid number");
        expectText(1, character -> {
            if (character.equals("\n")) {
                then.accept(Long.parseLong(digits));
            } else {
                readDecimalLine(digits + character, then);
            }
        });
    }

    private void readContents(TarHeader header, long size) throws IOException {
        require(sparseMap.unread() % 2 == 0, "an invalid sparse file");
        sparseMap.beginReading();
        readRegion(header, size, new ContentChecksum());
    }

    private void readRegion(TarHeader header, long size, ContentChecksum checksum) throws IOException {
        if (sparseMap.unread() == 0) {
            endMember(header, Optional.of(checksum.finish(size)));
            return;
        }
        long start = sparseMap.next();
        long end = start + sparseMap.next();
        require(0 <= start && start <= end, "an invalid sparse file");
        expect(
                end - start,
                data -> checksum.add(end - remaining, data.slice()),
                () -> readRegion(header, size, checksum));
    }

    private void endMember(TarHeader header, Optional<Content> contents) throws IOException {
        String hardLinkTo = header.type() == '1' ? extended.getOrDefault("linkpath", header.linkName()) : "";
        members.accept(new ArchiveMember(name(header), hardLinkTo, contents));
        extended.clear();
        sparseMap.clear();
        nextHeader();
    }

    private String name(TarHeader header) {
        return extended.getOrDefault("GNU.sparse.name", extended.getOrDefault("path", header.name()));
    }

    private long extendedNumber(String key, long fallback) {
        String value = extended.get(key);
        return value == null ? fallback : Long.parseLong(value);
    }

    private void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw invalid(problem);
        }
    }

    private IOException invalid(String problem) {
        return new IOException("cannot verify the archive: it has " + problem + " at byte " + position);
    }
}
