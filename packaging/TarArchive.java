import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/** A compressed archive in GNU tar's format, whose entries are sorted and belong to root. Parent directories are implied. */
final class TarArchive {
    private static final int BLOCK = 512;
    private static final int NAME_LENGTH = 100;
    private static final byte[] EMPTY = {};
    private static final Entry DIRECTORY = new Entry('5', 0755, "", () -> EMPTY);

    interface Content {
        byte[] read() throws IOException;
    }

    private record Entry(char type, int mode, String link, Content content) {}

    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final long epochSecond;

    TarArchive(long epochSecond) {
        this.epochSecond = epochSecond;
    }

    void addFile(String path, boolean isExecutable, Content content) {
        add("./" + path, new Entry('0', isExecutable ? 0755 : 0644, "", content));
    }

    void addLink(String path, String target) {
        add("./" + path, new Entry('2', 0777, target, () -> EMPTY));
    }

    private void add(String name, Entry entry) {
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            entries.put(name.substring(0, slash + 1), DIRECTORY);
        }
        entries.put(name, entry);
    }

    void writeTo(OutputStream target) throws IOException {
        try (var out = new BufferedOutputStream(new GZIPOutputStream(target, 1 << 16))) {
            for (var entry : entries.entrySet()) {
                writeIfLong(out, 'K', entry.getValue().link());
                writeIfLong(out, 'L', entry.getKey());
                write(out, entry.getKey(), entry.getValue());
            }
            out.write(new byte[2 * BLOCK]);
        }
    }

    /** A name that does not fit into the header precedes it as an entry of its own. */
    private void writeIfLong(OutputStream out, char type, String name) throws IOException {
        var terminated = (name + "\0").getBytes(StandardCharsets.UTF_8);
        if (terminated.length > NAME_LENGTH) {
            write(out, "././@LongLink", new Entry(type, 0644, "", () -> terminated));
        }
    }

    private void write(OutputStream out, String name, Entry entry) throws IOException {
        var content = entry.content().read();
        var header = new byte[BLOCK];
        put(header, 0, name);
        // The mode, owner, group, size and time, then spaces in place of the checksum, and the type.
        put(header, 100, String.format(
                Locale.ROOT, "%07o\0%07o\0%07o\0%011o\0%011o\0%8s%c", entry.mode(), 0, 0, content.length, epochSecond, "", entry.type()));
        put(header, 157, entry.link());
        put(header, 257, "ustar  \0root");
        put(header, 297, "root");
        int checksum = 0;
        for (byte value : header) {
            checksum += Byte.toUnsignedInt(value);
        }
        put(header, 148, String.format(Locale.ROOT, "%06o\0", checksum));
        out.write(header);
        out.write(content);
        out.write(new byte[Math.floorMod(-content.length, BLOCK)]);
    }

    private static void put(byte[] header, int offset, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, offset, Math.min(bytes.length, NAME_LENGTH));
    }
}
