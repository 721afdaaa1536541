package io.stackctl.node.dataplane.dns;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** Parses reverse lookup names: {@code 4.3.2.1.in-addr.arpa} stands for 1.2.3.4. */
final class ReverseName {
    private static final String IPV4 = ".in-addr.arpa";

    /** Preceded by all hex digits of the address, one per label, in reverse order. */
    private static final String IPV6 = ".ip6.arpa";

    private static final int DIGITS = 32;
    private static final int GROUP = 4;

    private ReverseName() {}

    /** The address that the name stands for. */
    static Optional<InetAddress> address(String name) {
        return name.endsWith(IPV6) ? ipv6(parts(name, IPV6)) : ipv4(name);
    }

    private static Optional<InetAddress> ipv4(String name) {
        // busybox's "nslookup -type=ptr 1.2.3.4" sends the address as typed. No domain ends in a number, so that is
        // unambiguous.
        var octets = name.endsWith(IPV4) ? parts(name, IPV4).reversed() : parts(name, "");
        if (octets.size() != 4 || !octets.stream().allMatch(ReverseName::isOctet)) {
            return Optional.empty();
        }
        return Optional.of(InetAddress.ofLiteral(String.join(".", octets)));
    }

    private static Optional<InetAddress> ipv6(List<String> digits) {
        if (digits.size() != DIGITS || !digits.stream().allMatch(digit -> digit.matches("[0-9a-f]"))) {
            return Optional.empty();
        }
        var text = new StringBuilder();
        for (var digit : digits.reversed()) {
            text.append(text.length() % (GROUP + 1) == GROUP ? ":" : "").append(digit);
        }
        return Optional.of(InetAddress.ofLiteral(text.toString()));
    }

    private static List<String> parts(String name, String suffix) {
        return List.of(name.substring(0, name.length() - suffix.length()).split("\\.", -1));
    }

    private static boolean isOctet(String text) {
        return text.matches("0|[1-9][0-9]{0,2}") && Integer.parseInt(text) <= 255;
    }
}
