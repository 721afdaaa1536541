package io.stackctl.spec;

import java.util.Optional;

/**
 * An IPv6 subnet, such as {@code fd5c:1:2:3::/64}. The base address has no host bits set.
 *
 * <p>Its addresses are not allocated. Each is derived from an IPv4 address on the same network, which forms its last 32
 * bits.
 */
public record Ipv6Subnet(Ipv6Address base, int prefix) implements Comparable<Ipv6Subnet> {
    /** The longest prefix that leaves room for an IPv4 address. */
    public static final int LONGEST = 96;

    private static final int BITS = 128;

    public Ipv6Subnet {
        if (prefix < 0 || prefix > BITS) {
            throw new IllegalArgumentException("a prefix length must be between 0 and 128: " + prefix);
        }
        base = networkAddress(base, prefix);
    }

    /** Parses {@code ADDRESS/PREFIX} and clears the host bits. Returns empty if the text is invalid. */
    public static Optional<Ipv6Subnet> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(text.substring(slash + 1));
        return Ipv6Address.parse(text.substring(0, slash))
                .filter(_ -> prefix <= BITS)
                .map(base -> new Ipv6Subnet(base, prefix));
    }

    /** The IPv6 address derived from the given IPv4 address. */
    public Ipv6Address deriveFrom(Ipv4Address address) {
        return new Ipv6Address(base.high(), base.low() | address.unsigned());
    }

    /** The IPv6 range derived from the given IPv4 range. */
    public Ipv6Subnet deriveFrom(Subnet range) {
        return new Ipv6Subnet(deriveFrom(range.base()), LONGEST + range.prefix());
    }

    /** The IPv4 address from which the given address was derived, or empty if it is not a derived address. */
    public Optional<Ipv4Address> ipv4(Ipv6Address address) {
        var ipv4 = new Ipv4Address((int) address.low());
        return deriveFrom(ipv4).equals(address) ? Optional.of(ipv4) : Optional.empty();
    }

    public boolean contains(Ipv6Address address) {
        return networkAddress(address, prefix).equals(base);
    }

    public boolean overlaps(Ipv6Subnet other) {
        return prefix <= other.prefix ? contains(other.base) : other.contains(base);
    }

    private static Ipv6Address networkAddress(Ipv6Address address, int prefix) {
        return new Ipv6Address(
                address.high() & mask(Math.min(prefix, Long.SIZE)),
                address.low() & mask(Math.max(0, prefix - Long.SIZE)));
    }

    private static long mask(int bits) {
        return bits == 0 ? 0 : -1L << (Long.SIZE - bits);
    }

    @Override
    public int compareTo(Ipv6Subnet other) {
        int byBase = base.compareTo(other.base);
        return byBase != 0 ? byBase : Integer.compare(prefix, other.prefix);
    }

    @Override
    public String toString() {
        return base + "/" + prefix;
    }
}
