package io.stackctl.cli.client.connection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Tells the user how to start the local daemon when it is not running.
 *
 * @param dataDirectory the daemon's default data directory
 * @param root the file system root under which systemd's directories are looked up
 */
public record DaemonHint(Path dataDirectory, Path root) {
    private static final String UNIT = "systemd/system/stackd.service";

    public static DaemonHint ofThisHost() {
        return new DaemonHint(Path.of("/var/lib/stackctl"), Path.of("/"));
    }

    /** Returns the hint. After a reboot the daemon may be stopped although the host is still a member of a swarm. */
    public String text() {
        return Files.exists(dataDirectory.resolve("node.properties"))
                ? "This host is still a member of a swarm. Start its daemon with: " + command()
                : "Start it with \"stackctl swarm init\", or with \"stackctl swarm join\" to add this host to "
                        + "an existing swarm. For remote servers, set up a cluster with \"stackctl cluster create\", or "
                        + "connect to one with \"stackctl context create\" and \"stackctl context use\"";
    }

    /** Returns the command that restarts the daemon of a swarm member. */
    public String command() {
        boolean hasSystemdUnit = Files.isDirectory(root.resolve("run/systemd/system"))
                && Stream.of("etc", "lib", "usr/lib")
                        .anyMatch(directory ->
                                Files.exists(root.resolve(directory).resolve(UNIT)));
        return hasSystemdUnit ? "systemctl start stackd" : "stackctl swarm init";
    }
}
