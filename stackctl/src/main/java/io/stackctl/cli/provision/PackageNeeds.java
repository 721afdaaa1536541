package io.stackctl.cli.provision;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The dependencies of a package that a host may be unable to meet. They are read without dpkg or rpm, which a client may lack.
 *
 * @param glibc the oldest version of glibc that the package accepts
 * @param java the Java packages of which it needs one, in the syntax of Debian's {@code Depends} field
 */
record PackageNeeds(Optional<String> glibc, Optional<String> java) {
    static final PackageNeeds UNKNOWN = new PackageNeeds(Optional.empty(), Optional.empty());

    private static final int MAX_METADATA_BYTES = 4 << 20;
    private static final Pattern DEPENDS = Pattern.compile("^Depends:(.*)$", Pattern.MULTILINE);
    private static final Pattern GLIBC = Pattern.compile("libc6 *\\(>= *([0-9.]+)[^)]*\\)");
    private static final Pattern JAVA = Pattern.compile("jre|jdk|java");

    private static final int RPM_LEAD_BYTES = 96;
    private static final int RPM_HEADER_MAGIC = 0x8eade801;
    private static final int RPM_ENTRY_BYTES = 16;
    private static final int RPM_ALIGNMENT = 8;
    private static final int RPM_REQUIRED_NAMES = 1049;
    private static final int RPM_REQUIRED_VERSIONS = 1050;

    /** Returns {@link #UNKNOWN} for a package that cannot be read here, such as one that was repacked with zstd. The host may still accept it. */
    static PackageNeeds read(Path file) {
        try (var content = new BufferedInputStream(Files.newInputStream(file))) {
            return file.toString().endsWith(".rpm") ? readRpm(new DataInputStream(content)) : readDebian(content);
        } catch (IOException _) {
            return UNKNOWN;
        }
    }

    private static PackageNeeds readDebian(InputStream content) throws IOException {
        var members = new ArArchiveInputStream(content);
        for (var member = members.getNextEntry(); member != null; member = members.getNextEntry()) {
            if (member.getName().equals("control.tar.gz")) {
                return readControlArchive(new GZIPInputStream(members));
            }
            if (member.getName().equals("control.tar")) {
                return readControlArchive(members);
            }
        }
        return UNKNOWN;
    }

    private static PackageNeeds readControlArchive(InputStream content) throws IOException {
        try (var files = new TarArchiveInputStream(content)) {
            for (var file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
                if (List.of("control", "./control").contains(file.getName())) {
                    return parseControl(new String(files.readNBytes(MAX_METADATA_BYTES), StandardCharsets.UTF_8));
                }
            }
        }
        return UNKNOWN;
    }

    private static PackageNeeds parseControl(String control) {
        var field = DEPENDS.matcher(control.replaceAll("\n[ \t]+", " "));
        if (!field.find()) {
            return UNKNOWN;
        }
        var dependencies =
                Stream.of(field.group(1).split(",", -1)).map(String::strip).toList();
        var glibc = dependencies.stream()
                .map(GLIBC::matcher)
                .filter(dependency -> dependency.matches())
                .map(dependency -> dependency.group(1))
                .findFirst();
        return new PackageNeeds(
                glibc, dependencies.stream().filter(JAVA.asPredicate()).findFirst());
    }

    private static PackageNeeds readRpm(DataInputStream content) throws IOException {
        content.skipNBytes(RPM_LEAD_BYTES);
        var signature = RpmHeader.read(content);
        content.skipNBytes(Math.floorMod(-signature.values().limit(), RPM_ALIGNMENT));
        var header = RpmHeader.read(content);
        int index = header.strings(RPM_REQUIRED_NAMES).indexOf("glibc");
        var versions = header.strings(RPM_REQUIRED_VERSIONS);
        if (index < 0 || index >= versions.size()) {
            return UNKNOWN;
        }
        return new PackageNeeds(Optional.of(versions.get(index)), Optional.empty());
    }

    /** Each entry has four integers: a tag, a type, an offset into {@code values}, and a count. */
    private record RpmHeader(ByteBuffer entries, ByteBuffer values) {
        static RpmHeader read(DataInputStream content) throws IOException {
            if (content.readInt() != RPM_HEADER_MAGIC) {
                throw new IOException("not an RPM header");
            }
            content.skipNBytes(Integer.BYTES);
            long entryBytes = (long) content.readInt() * RPM_ENTRY_BYTES;
            int valueBytes = content.readInt();
            return new RpmHeader(section(content, entryBytes), section(content, valueBytes));
        }

        private static ByteBuffer section(DataInputStream content, long size) throws IOException {
            if (size < 0 || size > MAX_METADATA_BYTES) {
                throw new IOException("an RPM header has the size " + size);
            }
            var bytes = new byte[(int) size];
            content.readFully(bytes);
            return ByteBuffer.wrap(bytes);
        }

        List<String> strings(int tag) {
            for (int entry = 0; entry < entries.limit(); entry += RPM_ENTRY_BYTES) {
                int offset = entries.getInt(entry + 2 * Integer.BYTES);
                int count = entries.getInt(entry + 3 * Integer.BYTES);
                if (entries.getInt(entry) == tag && offset >= 0 && offset < values.limit() && count > 0) {
                    var text = StandardCharsets.ISO_8859_1.decode(values.slice(offset, values.limit() - offset));
                    return Pattern.compile("\0")
                            .splitAsStream(text)
                            .limit(count)
                            .toList();
                }
            }
            return List.of();
        }
    }
}
