import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Locale;

/**
 * Makes a Debian package of a tree. All files get the time of the tree's root.
 *
 * <p>{@code java packaging/DebianPackage.java TREE VERSION ARCHITECTURE DEPENDENCY FILE}, in the source root. The dependency is what the
 * tree needs to run Java: a version of glibc for its own runtime, or the host's Java.
 */
final class DebianPackage {
    private static final Path SOURCES = Path.of("packaging/debian");
    private static final String NEEDRESTART = "etc/needrestart/conf.d/stackctl.conf";
    private static final String UNIT = "usr/lib/systemd/system/stackd.service";

    private DebianPackage() {}

    public static void main(String[] arguments) throws IOException {
        write(Path.of(arguments[0]), arguments[1], arguments[2], arguments[3], Path.of(arguments[4]));
    }

    static void write(Path tree, String version, String architecture, String dependency, Path file) throws IOException {
        long time = Files.getLastModifiedTime(tree).toInstant().getEpochSecond();
        var data = new TarArchive(time);
        long kibibytes = 0;
        try (var paths = Files.walk(tree)) {
            for (var path : paths.filter(each -> !Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)).toList()) {
                kibibytes += add(data, installedPath(tree.relativize(path).toString()), path);
            }
        }
        data.addLink("usr/bin/stackctl", "../lib/stackctl/bin/stackctl");
        data.addLink("usr/bin/stackd", "../lib/stackctl/bin/stackd");
        data.addFile(NEEDRESTART, false, () -> Files.readAllBytes(SOURCES.resolve("needrestart.conf")));

        var fields = Files.readString(SOURCES.resolve("control"))
                .replace("@VERSION@", version)
                .replace("@ARCHITECTURE@", architecture)
                .replace("@SIZE@", Long.toString(kibibytes))
                .replace("@DEPENDENCY@", dependency);
        var control = new TarArchive(time);
        control.addFile("control", false, () -> fields.getBytes(UTF_8));
        control.addFile("conffiles", false, () -> ("/" + NEEDRESTART + "\n").getBytes(UTF_8));
        for (var script : List.of("postinst", "postrm", "preinst", "prerm")) {
            control.addFile(script, true, () -> Files.readAllBytes(SOURCES.resolve(script)));
        }

        Files.createDirectories(file.toAbsolutePath().getParent());
        try (var out = Files.newOutputStream(file)) {
            out.write("!<arch>\n".getBytes(UTF_8));
            writeMember(out, "debian-binary", time, "2.0\n".getBytes(UTF_8));
            writeMember(out, "control.tar.gz", time, bytesOf(control));
            writeMember(out, "data.tar.gz", time, bytesOf(data));
        }
    }

    private static String installedPath(String path) {
        if (!path.startsWith("share/")) {
            return "usr/lib/stackctl/" + path;
        }
        var shared = path.substring("share/".length());
        if (shared.matches("(man|bash-completion|fish|zsh)/.*")) {
            return "usr/share/" + shared.replace("zsh/site-functions/", "zsh/vendor-completions/");
        }
        boolean isForSystemd = shared.matches("[^/]*\\.(service|target|d/.*)");
        return (isForSystemd ? "usr/lib/systemd/system/" : "usr/share/doc/stackctl/") + shared;
    }

    /** Returns the file's size in KiB. */
    private static long add(TarArchive data, String name, Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            data.addLink(name, Files.readSymbolicLink(file).toString());
            return 0;
        }
        boolean isExecutable = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
        data.addFile(name, isExecutable, () -> name.equals(UNIT) ? packagedUnit(file) : Files.readAllBytes(file));
        return Math.ceilDiv(Files.size(file), 1024);
    }

    private static byte[] packagedUnit(Path unit) throws IOException {
        return Files.readString(unit)
                .replace("/usr/local/", "/usr/")
                .replaceFirst("(?s)# To install it from a built tree.*?\n\n", "")
                .getBytes(UTF_8);
    }

    private static byte[] bytesOf(TarArchive archive) throws IOException {
        var bytes = new ByteArrayOutputStream();
        archive.writeTo(bytes);
        return bytes.toByteArray();
    }

    /** Writes a member of an ar archive, which is padded to an even length. */
    private static void writeMember(OutputStream out, String name, long time, byte[] content) throws IOException {
        out.write(String.format(Locale.ROOT, "%-16s%-12d0     0     100644  %-10d`\n", name, time, content.length).getBytes(UTF_8));
        out.write(content);
        if (content.length % 2 != 0) {
            out.write('\n');
        }
    }
}
