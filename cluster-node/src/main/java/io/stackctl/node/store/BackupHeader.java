package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.text.Sha256;
import io.stackctl.wire.DecodeException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/*
 * Lines of name and value, ending with an empty line; the first is "stackctl backup LAYOUT". The header is plain text
 * so that head(1) shows an operator what the file is and how to use it.
 */
/**
 * The header of a backup: what it contains, and how its key is derived from the passphrase.
 *
 * @param format the state's {@link LogFormat} number
 * @param rounds the iteration count of the key derivation
 * @param keyId distinguishes a wrong passphrase from a damaged file
 */
record BackupHeader(int format, BackupLabel label, int rounds, Bytes salt, Bytes keyId) {
    static final int FILE_LAYOUT_VERSION = 1;
    private static final String TITLE = "stackctl backup ";
    private static final String DERIVATION = "pbkdf2-sha256";
    private static final Pattern COUNTS = Pattern.compile(
            "(\\d{1,9}) nodes, (\\d{1,9}) stacks, (\\d{1,9}) services, (\\d{1,9}) secrets, (\\d{1,9}) configs");
    private static final HexFormat HEX = HexFormat.of();

    byte[] bytes() {
        var lines = TITLE + FILE_LAYOUT_VERSION + "\n"
                + "cluster " + label.cluster() + "\n"
                + "revision " + label.revision() + "\n"
                + "taken " + label.takenAt() + "\n"
                + "manager " + label.manager() + " " + label.managerName() + "\n"
                + "holds " + label.counts() + "\n"
                + "restore stackctl cluster restore --advertise-addr ADDRESS FILE\n"
                + "format " + format + "\n"
                + "key " + DERIVATION + " " + rounds + " " + HEX.formatHex(salt.toArray()) + " "
                + HEX.formatHex(keyId.toArray()) + "\n"
                + "\n";
        return lines.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the header's digest. Each encrypted part of the file authenticates it, so a modified header is detected.
     */
    static Bytes headerDigest(byte[] header) {
        return Bytes.of(Sha256.of(header));
    }

    /**
     * Reads the header's bytes, including the empty line.
     *
     * @throws DecodeException if the file is not a backup
     */
    static byte[] read(InputStream input) throws IOException, DecodeException {
        var header = new ByteArrayOutputStream();
        int previous = 0;
        while (header.size() < DisasterRecoveryLimits.MAX_BACKUP_HEADER_BYTES) {
            int next = input.read();
            if (next < 0) {
                if (header.toString(StandardCharsets.UTF_8).startsWith(TITLE)) {
                    throw new EOFException();
                }
                throw notABackup();
            }
            header.write(next);
            if (next == '\n' && previous == '\n') {
                return header.toByteArray();
            }
            previous = next;
        }
        throw notABackup();
    }

    private static DecodeException notABackup() {
        return new DecodeException("the file is not a stackctl cluster backup");
    }

    /** {@code bytes} is the result of {@link #read}. */
    static BackupHeader parse(byte[] bytes) throws DecodeException {
        var text = new String(bytes, StandardCharsets.UTF_8);
        int end = text.indexOf('\n');
        if (end < 0 || !text.startsWith(TITLE)) {
            throw notABackup();
        }
        var layout = text.substring(TITLE.length(), end);
        if (!layout.equals(Integer.toString(FILE_LAYOUT_VERSION))) {
            throw layout.matches("[1-9]\\d{0,8}")
                    ? DecodeException.fromNewerVersion("the file (layout " + layout + ")")
                    : new DecodeException("its header is damaged");
        }
        try {
            return parse(lines(text.substring(end + 1)));
        } catch (IllegalArgumentException | DateTimeException damaged) {
            throw new DecodeException("its header is damaged");
        }
    }

    private static SortedMap<String, String> lines(String text) {
        var lines = new TreeMap<String, String>();
        text.lines().filter(line -> !line.isEmpty()).forEach(line -> {
            int space = line.indexOf(' ');
            lines.put(space < 0 ? line : line.substring(0, space), space < 0 ? "" : line.substring(space + 1));
        });
        return lines;
    }

    private static BackupHeader parse(SortedMap<String, String> lines) throws DecodeException {
        var manager = fields(lines, "manager", 2);
        var key = fields(lines, "key", 4);
        int format = Integer.parseInt(value(lines, "format"));
        LogFormat.check(format, "the file");
        int rounds = Integer.parseInt(key[1]);
        if (!key[0].equals(DERIVATION) || rounds < 1 || rounds > DisasterRecoveryLimits.MAX_BACKUP_KEY_ROUNDS) {
            throw new DecodeException("it uses a key derivation that this version does not support");
        }
        return new BackupHeader(
                format,
                new BackupLabel(
                        new ClusterId(value(lines, "cluster")),
                        new Revision(Long.parseLong(value(lines, "revision"))),
                        Instant.parse(value(lines, "taken")),
                        new NodeId(manager[0]),
                        manager[1],
                        counts(value(lines, "holds"))),
                rounds,
                Bytes.of(HEX.parseHex(key[2])),
                Bytes.of(HEX.parseHex(key[3])));
    }

    private static BackupLabel.Counts counts(String text) {
        var matcher = COUNTS.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("invalid object counts");
        }
        return new BackupLabel.Counts(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                Integer.parseInt(matcher.group(4)),
                Integer.parseInt(matcher.group(5)));
    }

    private static String[] fields(SortedMap<String, String> lines, String name, int count) {
        var fields = value(lines, name).split(" ", -1);
        if (fields.length != count) {
            throw new IllegalArgumentException(name);
        }
        return fields;
    }

    private static String value(SortedMap<String, String> lines, String name) {
        var value = lines.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(name);
        }
        return value;
    }
}
