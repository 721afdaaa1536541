import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Removes the signatures of library jars, because the AOT cache stores no class from a signed jar. Classes are copied unchanged.
 *
 * <p>{@code java packaging/UnsignedJars.java DIRECTORY}
 */
final class UnsignedJars {
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

    private UnsignedJars() {}

    public static void main(String[] arguments) throws IOException {
        removeSignatures(Path.of(arguments[0]));
    }

    static void removeSignatures(Path directory) throws IOException {
        try (var jars = Files.newDirectoryStream(directory, "*.jar")) {
            for (var jar : jars) {
                if (isSigned(jar)) {
                    removeSignature(jar);
                }
            }
        }
    }

    private static boolean isSigned(Path path) throws IOException {
        try (var jar = new ZipFile(path.toFile())) {
            return jar.stream().anyMatch(UnsignedJars::isSignature);
        }
    }

    private static boolean isSignature(ZipEntry entry) {
        return SIGNATURE.matcher(entry.getName()).matches();
    }

    /** Replaces the jar atomically, because a running process may open it. */
    private static void removeSignature(Path path) throws IOException {
        var unsigned = path.resolveSibling(path.getFileName() + ".new");
        try (var jar = new ZipFile(path.toFile());
                var out = new ZipOutputStream(Files.newOutputStream(unsigned))) {
            for (var entry : jar.stream().filter(each -> !isSignature(each)).toList()) {
                var copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                try (var content = jar.getInputStream(entry)) {
                    copy(entry, content, out);
                }
                out.closeEntry();
            }
        }
        Files.move(unsigned, path, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void copy(ZipEntry entry, InputStream content, OutputStream out) throws IOException {
        if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
            var manifest = new Manifest(content);
            // The per-entry sections hold the digests of the signed files.
            manifest.getEntries().clear();
            manifest.write(out);
        } else {
            content.transferTo(out);
        }
    }
}
