import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Takes out of jars what another platform needs, and the native libraries of RocksDB, of which this one's stands beside them
 * ({@code NativeLibraries}): they are most of a package's size.
 *
 * <p>{@code java packaging/PlatformJars.java x86_64|aarch64 FOLDER}
 */
final class PlatformJars {
    private PlatformJars() {}

    public static void main(String[] arguments) throws IOException {
        keepOnly(List.of(arguments[0]), Path.of(arguments[1]));
    }

    static void keepOnly(List<String> machines, Path libraries) throws IOException {
        try (var jars = Files.newDirectoryStream(libraries, "*.jar")) {
            for (var jar : jars) {
                var name = jar.getFileName().toString();
                if (name.matches(".*-linux-(x86_64|aarch_64|riscv64)\\.jar")
                        && machines.stream().noneMatch(name.replace("aarch_64", "aarch64")::contains)) {
                    Files.delete(jar);
                } else if (name.startsWith("rocksdbjni-")) {
                    withoutLibraries(jar);
                }
            }
        }
    }

    private static void withoutLibraries(Path path) throws IOException {
        var rewritten = path.resolveSibling(path.getFileName() + ".new");
        try (var jar = new ZipFile(path.toFile());
                var out = new ZipOutputStream(Files.newOutputStream(rewritten))) {
            for (var entries = jar.entries(); entries.hasMoreElements(); ) {
                var entry = entries.nextElement();
                if (!entry.getName().startsWith("librocksdbjni-")) {
                    var copy = new ZipEntry(entry.getName());
                    copy.setTimeLocal(entry.getTimeLocal());
                    out.putNextEntry(copy);
                    try (var content = jar.getInputStream(entry)) {
                        content.transferTo(out);
                    }
                    out.closeEntry();
                }
            }
        }
        Files.move(rewritten, path, StandardCopyOption.ATOMIC_MOVE);
    }
}
