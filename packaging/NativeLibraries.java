import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;

/**
 * Extracts the native libraries of RocksDB and Netty, for {@code RocksLibrary} and {@code bin/stackd}. Otherwise the daemon extracts them to the
 * temporary directory at each start, which is slower, and fails if that is mounted with {@code noexec}.
 *
 * <p>{@code java packaging/NativeLibraries.java x86_64|aarch64 JARS FOLDER}
 */
final class NativeLibraries {
    private NativeLibraries() {}

    public static void main(String[] arguments) throws IOException {
        extract(arguments[0], Path.of(arguments[1]), Path.of(arguments[2]));
    }

    static void extract(String machine, Path libraries, Path folder) throws IOException {
        boolean isArm = machine.equals("aarch64");
        var library = isArm ? "librocksdbjni-linux-aarch64.so" : "librocksdbjni-linux64.so";
        Files.createDirectories(folder);
        var platform = isArm ? "aarch_64" : "x86_64";
        var epoll = "libnetty_transport_native_epoll_" + platform + ".so";
        // Follows the manifest, because Maven leaves the libraries of earlier builds in its directory.
        try (var launcher = new JarFile(libraries.resolveSibling("stackd-launcher.jar").toFile())) {
            for (var entry : launcher.getManifest().getMainAttributes().getValue("Class-Path").trim().split(" +")) {
                var jar = libraries.resolveSibling(entry);
                var name = jar.getFileName().toString();
                if (name.startsWith("rocksdbjni-")) {
                    take(jar, library, folder.resolve(name.replace(".jar", isArm ? "-aarch64.so" : "-amd64.so")));
                } else if (name.startsWith("netty-transport-native-epoll-") && name.endsWith("-" + platform + ".jar")) {
                    take(jar, "META-INF/native/" + epoll, folder.resolve(epoll));
                }
            }
        }
    }

    private static void take(Path path, String library, Path file) throws IOException {
        try (var jar = new ZipFile(path.toFile())) {
            var entry = jar.getEntry(library);
            if (entry == null) {
                throw new IOException(path + " has no " + library);
            }
            var unfinished = file.resolveSibling(file.getFileName() + ".new");
            try (var content = jar.getInputStream(entry)) {
                Files.copy(content, unfinished, StandardCopyOption.REPLACE_EXISTING);
            }
            // A daemon may be running on the one that is there.
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
