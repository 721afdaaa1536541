package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Installers;
import java.nio.file.Path;

/** The pinned Docker clients for tests with the tag {@code clients}. {@code test-fixtures/client-programs} installs them on first use. */
final class ClientPrograms {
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

    /** Traefik needs no library, but it is position-independent, so it needs the dynamic loader that every program names. */
    static String loader() {
        return Commands.output("ldd", "/bin/sh").stream()
                .map(String::strip)
                .filter(line -> line.startsWith("/"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst()
                .orElseThrow();
    }

    /** The value of {@code NODE_PATH} with which a script can {@code require("dockerode")}. */
    static Path nodeModules() {
        return directory().resolve("node_modules");
    }

    private static Path directory() {
        return Installers.install("client-programs");
    }
}
