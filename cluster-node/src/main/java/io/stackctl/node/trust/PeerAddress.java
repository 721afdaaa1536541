package io.stackctl.node.trust;

import io.stackctl.node.limits.NodeLimits;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A node's network address.
 *
 * @param host an IP address or hostname, without brackets
 */
public record PeerAddress(String host, int port) {
    /** The cluster management port, as in Docker. */
    public static final int DEFAULT_PORT = 2377;

    private static final int MAX_PORT = 65_535;
    private static final Pattern SYNTAX = Pattern.compile("(?:\\[([^\\]]+)]|([^:\\[\\]]*))(?::(\\d{1,5}))?");

    /** Parses {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. The host may be empty. */
    public static Optional<PeerAddress> parse(String text) {
        var matcher = SYNTAX.matcher(text.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        var host = matcher.group(1) != null ? matcher.group(1) : matcher.group(2);
        int port = matcher.group(3) == null ? DEFAULT_PORT : Integer.parseInt(matcher.group(3));
        return port == 0 || port > MAX_PORT || host.length() > NodeLimits.MAX_HOSTNAME_LENGTH
                ? Optional.empty()
                : Optional.of(new PeerAddress(host, port));
    }

    public PeerAddress withHost(String other) {
        return new PeerAddress(other, port);
    }

    /** Uses the format that {@link #parse} reads. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
