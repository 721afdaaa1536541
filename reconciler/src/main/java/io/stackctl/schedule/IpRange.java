package io.stackctl.schedule;

import io.stackctl.spec.Ipv4Address;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An IPv4 or IPv6 address or CIDR range, in any common notation. */
record IpRange(BigInteger bits, int width, int prefix) {
    /** Parses an address with an optional {@code /prefix}. Returns empty if the text is invalid. */
    static Optional<IpRange> parse(String text) {
        int slash = text.indexOf('/');
        var single = address(slash < 0 ? text : text.substring(0, slash));
        if (slash < 0 || single.isEmpty()) {
            return single;
        }
        var prefix = text.substring(slash + 1);
        if (!prefix.matches("[0-9]{1,3}") || Integer.parseInt(prefix) > single.get().width) {
            return Optional.empty();
        }
        return single.map(address -> new IpRange(address.bits, address.width, Integer.parseInt(prefix)));
    }

    boolean contains(IpRange other) {
        return width == other.width
                && prefix <= other.prefix
                && bits.shiftRight(width - prefix).equals(other.bits.shiftRight(width - prefix));
    }

    private static Optional<IpRange> address(String text) {
        return text.contains(":")
                ? parseIpv6(text)
                : Ipv4Address.parse(text).map(ipv4 -> new IpRange(BigInteger.valueOf(ipv4.unsigned()), 32, 32));
    }

    private static Optional<IpRange> parseIpv6(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) {
            return groups(text).filter(groups -> groups.size() == 8).map(IpRange::fromGroups);
        }
        var before = groups(text.substring(0, gap));
        var after = groups(text.substring(gap + 2));
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        var groups = new ArrayList<>(before.get());
        int missing = 8 - groups.size() - after.get().size();
        for (int i = 0; i < missing; i++) {
            groups.add(0);
        }
        groups.addAll(after.get());
        return missing < 1 ? Optional.empty() : Optional.of(fromGroups(groups));
    }

    private static IpRange fromGroups(List<Integer> groups) {
        var bits = BigInteger.ZERO;
        for (int group : groups) {
            bits = bits.shiftLeft(16).add(BigInteger.valueOf(group));
        }
        return new IpRange(bits, 128, 128);
    }

    /** Parses colon-separated 16-bit groups. The last part may be a dotted IPv4 address. */
    private static Optional<List<Integer>> groups(String text) {
        var groups = new ArrayList<Integer>();
        if (text.isEmpty()) {
            return Optional.of(groups);
        }
        var parts = text.split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            var ipv4 = Ipv4Address.parse(parts[i]);
            if (ipv4.isPresent() && i == parts.length - 1) {
                groups.add(ipv4.get().bits() >>> 16);
                groups.add(ipv4.get().bits() & 0xffff);
            } else if (parts[i].matches("[0-9a-fA-F]{1,4}")) {
                groups.add(Integer.parseInt(parts[i], 16));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(groups);
    }
}
