package io.stackctl.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An IPv6 address, stored as its high and low 64 bits. */
public record Ipv6Address(long high, long low) implements Comparable<Ipv6Address> {
    private static final Comparator<Ipv6Address> ORDER = Comparator.comparing(Ipv6Address::high, Long::compareUnsigned)
            .thenComparing(Ipv6Address::low, Long::compareUnsigned);

    private static final int GROUPS = 8;
    private static final int GROUP_BITS = 16;
    private static final int HEXADECIMAL = 16;
    private static final int GROUP_MASK = 0xffff;

    /** Parses any RFC 4291 notation, including an embedded IPv4 address. Returns empty if the text is invalid. */
    public static Optional<Ipv6Address> parse(String text) {
        int last = text.lastIndexOf(':') + 1;
        if (text.indexOf('.') >= 0) {
            return Ipv4Address.parse(text.substring(last))
                    .flatMap(end -> parse(text.substring(0, last)
                            + Integer.toHexString(end.bits() >>> GROUP_BITS)
                            + ":"
                            + Integer.toHexString(end.bits() & GROUP_MASK)));
        }
        int gap = text.indexOf("::");
        var head = groups(gap < 0 ? text : text.substring(0, gap));
        var tail = gap < 0 ? Optional.of(List.<Integer>of()) : groups(text.substring(gap + 2));
        if (head.isEmpty() || tail.isEmpty()) {
            return Optional.empty();
        }
        int missing = GROUPS - head.get().size() - tail.get().size();
        if (gap < 0 ? missing != 0 : missing < 1) {
            return Optional.empty();
        }
        var all = new ArrayList<>(head.get());
        for (int i = 0; i < missing; i++) {
            all.add(0);
        }
        all.addAll(tail.get());
        return Optional.of(new Ipv6Address(half(all.subList(0, GROUPS / 2)), half(all.subList(GROUPS / 2, GROUPS))));
    }

    private static Optional<List<Integer>> groups(String text) {
        var groups = new ArrayList<Integer>();
        for (var group : text.isEmpty() ? new String[0] : text.split(":", -1)) {
            if (!group.matches("[0-9a-fA-F]{1,4}")) {
                return Optional.empty();
            }
            groups.add(Integer.parseInt(group, HEXADECIMAL));
        }
        return Optional.of(groups);
    }

    private static long half(List<Integer> groups) {
        long half = 0;
        for (int group : groups) {
            half = half << GROUP_BITS | group;
        }
        return half;
    }

    private int group(int index) {
        long half = index < GROUPS / 2 ? high : low;
        int trailing = GROUPS / 2 - 1 - index % (GROUPS / 2);
        return (int) (half >>> (GROUP_BITS * trailing)) & GROUP_MASK;
    }

    @Override
    public int compareTo(Ipv6Address other) {
        return ORDER.compare(this, other);
    }

    /** Returns the canonical form (RFC 5952), in which the longest run of zeros is compressed. */
    @Override
    public String toString() {
        int gap = GROUPS;
        int length = 1;
        for (int start = 0; start < GROUPS; start++) {
            int end = start;
            while (end < GROUPS && group(end) == 0) {
                end++;
            }
            if (end - start > length) {
                gap = start;
                length = end - start;
            }
        }
        var text = new StringBuilder();
        for (int i = 0; i < GROUPS; i++) {
            if (i == gap) {
                text.append("::");
                i += length - 1;
            } else {
                text.append(text.isEmpty() || text.charAt(text.length() - 1) == ':' ? "" : ":")
                        .append(Integer.toHexString(group(i)));
            }
        }
        return text.toString();
    }
}
