package io.stackctl.cli.client.training;

import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Runs the common commands against a {@link TrainingDaemon}, and stores the classes that they load as the user's AOT cache. */
final class CacheTrainer {
    /** Generous, because the training runs at the lowest priority. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    private final Path installation;
    private final TrainingDirectory directory;

    private CacheTrainer(Path installation, TrainingDirectory directory) {
        this.installation = installation;
        this.directory = directory;
    }

    /** Takes the CLI's installation, the directory of all caches, and the cache file. Run by {@code bin/lib/user-cache.sh}. */
    public static void main(String[] arguments) throws InterruptedException {
        var cache = new UserCache(Path.of(arguments[1]), Path.of(arguments[2]));
        try (var directory = TrainingDirectory.create()) {
            // Read first, so that the cache is never used if Java is updated during the training.
            var javaTime = Files.getLastModifiedTime(JAVA_HOME.resolve("lib/modules"));
            cache.publish(new CacheTrainer(Path.of(arguments[0]), directory).train(), javaTime);
            cache.removeOutdated();
        } catch (IOException | TimeoutException failure) {
            System.err.println("AOT cache training failed: " + failure);
            System.exit(1);
        }
        System.exit(0);
    }

    private Path train() throws IOException, InterruptedException, TimeoutException {
        Files.write(directory.path().resolve("commands"), directory.prepare());
        try (var _ = new TrainingDaemon(directory.socket())) {
            // A command that fails has still loaded most of its classes.
            var _ = launch("-XX:AOTMode=record -Dstackctl.training=commands");
        }
        var created = launch("-XX:AOTMode=create -XX:AOTCache=cache");
        if (created.code() != 0) {
            throw new IOException("Java exited with code " + created.code() + ": " + created.errors());
        }
        return directory.path().resolve("cache");
    }

    /** Goes through the launcher, because Java accepts a cache only with the options that it was made with. */
    private Program.Result launch(String options) throws IOException, InterruptedException, TimeoutException {
        var program = new Program(List.of(installation.resolve("bin/stackctl").toString())).directory(directory.path());
        var environment = program.environment();
        var programs = environment.getOrDefault("PATH", "/usr/bin:/bin");
        environment.clear();
        environment.putAll(directory.environment(programs));
        environment.put("JAVA_HOME", JAVA_HOME.toString());
        environment.put(
                "STACKCTL_JAVA_OPTIONS", options + " -XX:AOTConfiguration=seen -Duser.home=" + directory.path());
        return program.run(STEP_TIMEOUT, 0);
    }
}
