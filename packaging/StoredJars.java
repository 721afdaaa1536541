import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites jars without compression. A jar compresses each class separately, so an archive of uncompressed jars is much smaller.
 *
 * <p>{@code java packaging/StoredJars.java JAR...}
 */
final class StoredJars {
    private StoredJars() {}

    public static void main(String[] arguments) throws IOException {
        for (var jar : arguments) {
            store(Path.of(jar));
        }
    }

    private static void store(Path path) throws IOException {
        var stored = path.resolveSibling(path.getFileName() + ".new");
        try (var jar = new ZipFile(path.toFile());
                var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(stored)))) {
            for (var entry : jar.stream().toList()) {
                var copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                copy.setMethod(ZipEntry.STORED);
                copy.setSize(entry.getSize());
                copy.setCrc(entry.getCrc());
                out.putNextEntry(copy);
                try (var content = jar.getInputStream(entry)) {
                    content.transferTo(out);
                }
                out.closeEntry();
            }
        }
        Files.move(stored, path, StandardCopyOption.ATOMIC_MOVE);
    }
}
