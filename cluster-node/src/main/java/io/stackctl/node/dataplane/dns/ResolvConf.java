package io.stackctl.node.dataplane.dns;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the resolvers currently listed in the host's resolv.conf. Reads on the calling thread, because the file is
 * small, local and checked at most once per interval.
 */
final class ResolvConf {
    private final Path path;
    private final Duration checkInterval;
    private volatile Snapshot snapshot = new Snapshot(Optional.empty(), List.of(), Deadline.expired());

    /** The file's parsed contents. */
    private record Snapshot(Optional<Version> version, List<InetAddress> servers, Deadline nextCheck) {}

    private record Version(FileTime modified, long size) {}

    ResolvConf(Path path, Duration checkInterval) {
        this.path = path;
        this.checkInterval = checkInterval;
    }

    /** Returns the resolvers in file order; empty if the file does not exist. */
    List<InetAddress> servers() {
        Snapshot last = snapshot;
        if (!last.nextCheck().hasExpired()) {
            return last.servers();
        }
        Snapshot next = read(last, Deadline.after(checkInterval));
        snapshot = next;
        return next.servers();
    }

    private Snapshot read(Snapshot last, Deadline nextCheck) {
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class);
            var version = Optional.of(new Version(attributes.lastModifiedTime(), attributes.size()));
            return last.version().equals(version)
                    ? new Snapshot(version, last.servers(), nextCheck)
                    : new Snapshot(version, parse(Files.readString(path, StandardCharsets.ISO_8859_1)), nextCheck);
        } catch (IOException _) {
            // The file is being replaced, or the host has no resolver. Either way, check again soon.
            return new Snapshot(Optional.empty(), List.of(), nextCheck);
        }
    }

    static List<InetAddress> parse(String text) {
        return text.lines().flatMap(ResolvConf::server).distinct().toList();
    }

    private static Stream<InetAddress> server(String line) {
        String[] fields = line.strip().split("\\s+", -1);
        if (fields.length < 2 || !fields[0].equals("nameserver")) {
            return Stream.empty();
        }
        try {
            return Stream.of(InetAddress.ofLiteral(fields[1]));
        } catch (IllegalArgumentException _) {
            // The C library also skips entries that it cannot parse, such as a missing interface after "%".
            return Stream.empty();
        }
    }
}
