package io.stackctl.benchmark;

import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.HostProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Watches a host's nftables table to track how many tasks port 8080 routes to, and since when. */
final class WatchedTable implements AutoCloseable {
    private static final Pattern CHANGE = Pattern.compile("(\\d+)\\.(\\d{6}) (\\d+)");

    private final Host host;
    private final Path output;
    private final HostProcess process;

    WatchedTable(Host host, Path output) {
        this.host = host;
        this.output = output;
        this.process = host.start(List.of(Path.of("port-watch").toAbsolutePath().toString(), "8080"), Map.of(), output);
    }

    String host() {
        return host.name();
    }

    /** The time since which the port has routed to exactly that many tasks; empty if it currently does not. */
    Optional<Instant> since(int tasks) {
        try {
            var last = Optional.<Instant>empty();
            for (var line : Files.readAllLines(output)) {
                var change = CHANGE.matcher(line);
                if (change.matches()) {
                    last = tasks == Integer.parseInt(change.group(3))
                            ? last.or(() -> Optional.of(Instant.ofEpochSecond(
                                    Long.parseLong(change.group(1)), 1000 * Long.parseLong(change.group(2)))))
                            : Optional.empty();
                }
            }
            return last;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.kill();
    }
}
