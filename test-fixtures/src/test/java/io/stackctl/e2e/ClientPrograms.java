package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The pinned Docker clients for tests with the tag {@code clients}. {@code test-fixtures/client-programs} installs them on first use. */
final class ClientPrograms {
    private static final Path INSTALLER = Path.of("client-programs").toAbsolutePath();

    private ClientPrograms() {}

    /** Docker CLI 29. */
    static Path docker() {
        return directory().resolve("bin/docker");
    }

    /** Compose 5. It runs standalone, or as a CLI plugin when it is linked into {@code $DOCKER_CONFIG/cli-plugins}. */
    static Path compose() {
        return directory().resolve("bin/docker-compose");
    }

    /** The buildx plugin. */
    static Path buildx() {
        return directory().resolve("bin/docker-buildx");
    }

    /** Traefik 3. */
    static Path traefik() {
        return directory().resolve("bin/traefik");
    }

    /** The value of {@code NODE_PATH} with which a script can {@code require("dockerode")}. */
    static Path nodeModules() {
        return directory().resolve("node_modules");
    }

    private static Path directory() {
        try {
            var process = new ProcessBuilder(INSTALLER.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            var directory = process.inputReader().readLine();
            if (process.waitFor() != 0 || directory == null) {
                throw new IllegalStateException("cannot install the Docker clients; see the output above");
            }
            return Path.of(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while installing the Docker clients", e);
        }
    }
}
