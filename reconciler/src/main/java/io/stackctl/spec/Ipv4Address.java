package io.stackctl.spec;

import java.util.Optional;

/** An IPv4 address as a number, so that address arithmetic needs no network library. */
public record Ipv4Address(int bits) implements Comparable<Ipv4Address> {
    /** Parses dotted-decimal notation. Returns empty if the text is invalid. */
    public static Optional<Ipv4Address> parse(String text) {
        int bits = 0;
        int octets = 0;
        int octet = 0;
        int digits = 0;
        for (int index = 0; index <= text.length(); index++) {
            char next = index < text.length() ? text.charAt(index) : '.';
            if (next >= '0' && next <= '9' && digits < 3) {
                octet = octet * 10 + next - '0';
                digits++;
            } else if (next == '.' && digits > 0 && octet <= 255) {
                bits = bits << 8 | octet;
                octets++;
                octet = 0;
                digits = 0;
            } else {
                return Optional.empty();
            }
        }
        return octets == 4 ? Optional.of(new Ipv4Address(bits)) : Optional.empty();
    }

    public Ipv4Address plus(long offset) {
        return new Ipv4Address((int) (unsigned() + offset));
    }

    public long unsigned() {
        return Integer.toUnsignedLong(bits);
    }

    @Override
    public int compareTo(Ipv4Address other) {
        return Integer.compareUnsigned(bits, other.bits);
    }

    @Override
    public String toString() {
        return (bits >>> 24) + "." + (bits >>> 16 & 255) + "." + (bits >>> 8 & 255) + "." + (bits & 255);
    }
}
