package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The soak test's Compose project, whose service writes to an anonymous volume and to an uploaded directory. */
final class SoakProject {
    static final String NAME = "project";
    static final int PORT = 7002;
    static final Map<String, String> STORES = Map.of("anonymous", "/data", "site", "/site", "site/sub", "/site/sub");

    private final Path directory;
    private final String image;

    /** The content of {@code site/page}, a file of the project. */
    int release;

    /** Whether a second bind covers a directory that has data. The data must remain visible. */
    boolean nestedMount;

    SoakProject(Path directory, String image) {
        this.directory = directory;
        this.image = image;
    }

    /** Writes the project and returns its compose file. */
    Path write() {
        try {
            Files.createDirectories(directory.resolve("site"));
            Files.writeString(directory.resolve("site/page"), release + "\n");
            return Files.writeString(directory.resolve("compose.yml"), """
                    services:
                      app:
                        image: %s
                        restart: always
                        environment: {STORES: "%s"}
                        ports: ["%d:80"]
                        volumes: [/data, "./site:/site"%s]
                        %s
                    """.formatted(
                            image,
                            SoakStack.variable(STORES),
                            PORT,
                            nestedMount ? ", \"./site/sub:/site/sub\"" : "",
                            SoakStack.QUICK));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
