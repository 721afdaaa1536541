package io.stackctl.node.dataplane.tunnel;

import io.stackctl.spec.Ipv4Address;

/**
 * The mark on connections that the node admits, by which Docker's and the host's firewalls recognize them. The lower 16
 * bits hold the number of the forwarding node, or zero.
 */
public final class ConnectionMark {
    public static final int OURS = 0x4a53_0000;

    /** The bits that identify a mark as ours. */
    public static final int MASK = 0xffff_0000;

    private ConnectionMark() {}

    /**
     * Returns the mark for connections that a node forwards. A node's number is the lower 16 bits of its transit
     * address, which is unique because the transit network is never larger than a /16.
     */
    public static int of(Ipv4Address transit) {
        return OURS | nodeNumber(transit);
    }

    public static int nodeNumber(Ipv4Address transit) {
        return transit.bits() & ~MASK;
    }

    /** Formats the mark as the host's tools print it. */
    public static String text(int mark) {
        return "0x" + Integer.toHexString(mark);
    }
}
