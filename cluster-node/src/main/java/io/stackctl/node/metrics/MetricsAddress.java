package io.stackctl.node.metrics;

import java.util.Optional;
import java.util.regex.Pattern;

/** The listen address for metrics. Defaults to loopback if no host is given. */
public record MetricsAddress(String host, int port) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern SYNTAX = Pattern.compile("(?:(\\[[0-9A-Fa-f:.%]+]|[^:\\[\\]]*):)?(\\d{1,5})");

    /** Parses {@code HOST:PORT}, {@code :PORT} or {@code PORT}. An IPv6 address must be in brackets. */
    public static Optional<MetricsAddress> parse(String text) {
        var matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        var host = Optional.ofNullable(matcher.group(1)).orElse("");
        int port = Integer.parseInt(matcher.group(2));
        return port < 1 || port > 65_535
                ? Optional.empty()
                : Optional.of(new MetricsAddress(host.isEmpty() ? LOOPBACK : host.replaceAll("[\\[\\]]", ""), port));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
