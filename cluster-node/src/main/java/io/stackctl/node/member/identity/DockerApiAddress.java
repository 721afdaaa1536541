package io.stackctl.node.member.identity;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address on which a manager accepts remote Docker API clients.
 *
 * @param names additional names that clients use for this host
 */
public record DockerApiAddress(InetSocketAddress listen, List<String> names) {
    private static final Pattern SYNTAX = Pattern.compile("(?:(?:\\[([0-9a-fA-F:]+)]|([0-9.]*)):)?(\\d{1,5})");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_]([a-zA-Z0-9_.-]{0,252})");
    private static final int MAX_PORT = 65_535;

    public DockerApiAddress {
        names = List.copyOf(names);
    }

    /** Parses {@code PORT}, {@code ADDRESS:PORT} or {@code [IPV6]:PORT}. */
    static Optional<DockerApiAddress> parse(String text, List<String> names) {
        var matcher = SYNTAX.matcher(text.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        var host = matcher.group(1) != null ? matcher.group(1) : matcher.group(2);
        int port = Integer.parseInt(matcher.group(3));
        if (port > MAX_PORT) {
            return Optional.empty();
        }
        if (host == null || host.isEmpty()) {
            return Optional.of(new DockerApiAddress(new InetSocketAddress(port), names));
        }
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(host))
                .map(address -> new DockerApiAddress(new InetSocketAddress(address, port), names));
    }

    /** Returns whether the text is valid as a name in a certificate. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches() || NetUtil.isValidIpV6Address(text);
    }
}
