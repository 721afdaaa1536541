package io.stackctl.spec;

import java.util.Optional;

/** Gives each IP address one spelling, so that equal addresses have equal text. */
public final class AddressText {
    private static final long IPV4_MAPPED_PREFIX = 0xffff;

    private AddressText() {}

    /**
     * Writes an IPv6 address as RFC 5952 does, and an IPv4-mapped address as IPv4, which is how the engine reads it. Text
     * that is not an address, such as {@code host-gateway}, stays as it is.
     */
    public static String canonical(String text) {
        if (text.indexOf(':') < 0) {
            return text;
        }
        var bare = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        int zone = bare.contains("%") ? bare.indexOf('%') : bare.length();
        return Ipv6Address.parse(bare.substring(0, zone))
                .map(address -> print(address) + bare.substring(zone))
                .orElse(text);
    }

    private static String print(Ipv6Address address) {
        boolean mapped = address.high() == 0 && address.low() >>> Integer.SIZE == IPV4_MAPPED_PREFIX;
        return mapped ? new Ipv4Address((int) address.low()).toString() : address.toString();
    }

    /** The canonical address of a published port. Empty for every way to write "all addresses". */
    public static Optional<String> ofPort(Optional<String> address) {
        return address.map(AddressText::canonical)
                .filter(text -> !text.isEmpty() && !text.equals("0.0.0.0") && !text.equals("::"));
    }
}
