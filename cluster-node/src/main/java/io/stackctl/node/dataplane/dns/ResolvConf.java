package io.stackctl.node.dataplane.dns;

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
    private final Duration recheck;
    private volatile Reading reading = new Reading(Optional.empty(), List.of(), Optional.empty());

    /** The file's parsed contents. {@code checked} is a {@link System#nanoTime} value. */
    private record Reading(Optional<Version> version, List<InetAddress> servers, Optional<Long> checked) {}

    private record Version(FileTime modified, long size) {}

    ResolvConf(Path path, Duration recheck) {
        this.path = path;
        this.recheck = recheck;
    }

    /** Returns the resolvers in file order; empty if the file does not exist. */
    List<InetAddress> servers() {
        Reading last = reading;
        long now = System.nanoTime();
        if (last.checked().isPresent() && now - last.checked().get() < recheck.toNanos()) {
            return last.servers();
        }
        Reading next = read(last, now);
        reading = next;
        return next.servers();
    }

    private Reading read(Reading last, long now) {
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class);
            var version = Optional.of(new Version(attributes.lastModifiedTime(), attributes.size()));
            return last.version().equals(version)
                    ? new Reading(version, last.servers(), Optional.of(now))
                    : new Reading(
                            version, parse(Files.readString(path, StandardCharsets.ISO_8859_1)), Optional.of(now));
        } catch (IOException _) {
            // The file is being replaced, or the host has no resolver. Either way, check again soon.
            return new Reading(Optional.empty(), List.of(), Optional.of(now));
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
