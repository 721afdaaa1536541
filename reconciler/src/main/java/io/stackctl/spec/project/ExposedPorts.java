package io.stackctl.spec.project;

import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@code expose} key of a project's service. It publishes no port, but reverse proxies that discover containers use
 * it to choose a port.
 */
public final class ExposedPorts {
    /** The container label, with the comma-separated entries of {@code expose}. */
    public static final String LABEL = "io.stackctl.expose";

    private static final Pattern ENTRY =
            Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?(?:/(tcp|udp|sctp))?");
    private static final int MAX_PORT = 65_535;

    private ExposedPorts() {}

    /** The exposed ports in the engine's notation, such as {@code 80/tcp}. */
    public static List<String> of(ServiceSpec spec) {
        return Stream.of(spec.container().labels().getOrDefault(LABEL, "").split(",", -1))
                .flatMap(ExposedPorts::expand)
                .limit(MAX_PORT)
                .toList();
    }

    /** Whether the entry is a port or a range, with an optional protocol. */
    public static boolean isValid(String entry) {
        return expand(entry).findAny().isPresent();
    }

    private static Stream<String> expand(String entry) {
        var match = ENTRY.matcher(entry);
        if (!match.matches()) {
            return Stream.empty();
        }
        int first = Integer.parseInt(match.group(1));
        int last = match.group(2) == null ? first : Integer.parseInt(match.group(2));
        var protocol = match.group(3) == null ? "tcp" : match.group(3);
        return last > MAX_PORT
                ? Stream.empty()
                : IntStream.rangeClosed(first, last).mapToObj(port -> port + "/" + protocol);
    }
}
