package io.stackctl.e2e;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/**
 * Builds the AOT caches that an installed tree also has. They halve the startup time of the CLI, which the tests start
 * hundreds of times.
 */
final class AotCaches {
    private static final int LIMIT_SECONDS = 180;
    private static final Path HOME = Path.of("..").toAbsolutePath().normalize();

    private static boolean done;

    private AotCaches() {}

    /**
     * Builds the caches once per process, unless they are up to date. The CLI and the daemon also work without them.
     */
    static synchronized void make() {
        if (done) {
            return;
        }
        done = true;
        // Concurrent steps of ./verify are separate processes, and only one of them needs to build the caches.
        try (var file = FileChannel.open(
                        Path.of("target/training.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            if (!fits("stackctl") || !fits("cluster-node")) {
                train();
            }
        } catch (IOException failed) {
            System.err.println("cannot build the AOT caches, so every start is slow: " + failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void train() throws IOException, InterruptedException {
        var log = Files.createTempFile("train", ".log");
        var training = new ProcessBuilder(HOME.resolve("packaging/train").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!training.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            training.descendants().forEach(ProcessHandle::destroyForcibly);
            training.destroyForcibly();
            throw new IOException("the training run timed out");
        }
        if (training.exitValue() != 0) {
            throw new IOException(Files.readString(log));
        }
        Files.delete(log);
    }

    /** Applies the launchers' rule: no jar may be newer than the cache. */
    private static boolean fits(String module) throws IOException {
        var target = HOME.resolve(module).resolve("target");
        var name = module.equals("stackctl") ? "stackctl.aot" : "stackd.aot";
        var cache = target.resolve(name).toFile();
        return cache.isFile() && notNewer(target, cache) && notNewer(target.resolve("lib"), cache);
    }

    private static boolean notNewer(Path directory, File cache) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "*.jar")) {
            for (var jar : files) {
                if (jar.toFile().lastModified() > cache.lastModified()) {
                    return false;
                }
            }
        }
        return true;
    }
}
