package io.stackctl.node.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. An installed daemon has it as a file. Otherwise it is extracted from the jar into a
 * directory that is removed right after loading, because RocksDB's own loader leaves 19 MB behind whenever the daemon
 * is killed.
 */
final class RocksLibrary {
    private RocksLibrary() {}

    static void load() {
        var file = installedPath();
        if (Files.exists(file)) {
            load(file);
        } else {
            loadFromJar();
        }
        RocksDB.loadLibrary();
    }

    /**
     * Returns the path where {@code packaging/NativeLibraries.java} puts the library. The name includes the version and the architecture.
     */
    private static Path installedPath() {
        try {
            var jar = Path.of(NativeLibraryLoader.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            var name = String.valueOf(jar.getFileName()).replace(".jar", "-" + System.getProperty("os.arch") + ".so");
            return jar.resolveSibling("..").resolve("native").resolve(name);
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Uses reflection, because RocksDB offers no other way to mark its library as loaded. */
    @SuppressWarnings("restricted")
    private static void load(Path file) {
        System.load(file.toAbsolutePath().toString());
        try {
            var loaded = NativeLibraryLoader.class.getDeclaredField("initialized");
            loaded.setAccessible(true);
            loaded.setBoolean(null, true);
        } catch (ReflectiveOperationException otherVersion) {
            throw new IllegalStateException("this version of RocksDB has an unsupported library loader", otherVersion);
        }
    }

    private static void loadFromJar() {
        try {
            var directory = Files.createTempDirectory("stackd-library");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                remove(directory);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "cannot extract the RocksDB library to the temporary directory; make sure that 19 MB are free there",
                    failure);
        }
    }

    private static void remove(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
