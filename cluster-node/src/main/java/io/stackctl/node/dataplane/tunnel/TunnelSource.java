package io.stackctl.node.dataplane.tunnel;

/**
 * Where a VXLAN device sends its packets from. Other nodes accept them only from the address by which they know this node.
 *
 * @param clause the device's settings as {@code ip} takes and prints them, between spaces
 */
record TunnelSource(String clause) {
    /** The kernel chooses the address by its route to the other node. */
    static final TunnelSource ROUTED = new TunnelSource(" ");

    static TunnelSource of(String address) {
        return new TunnelSource(" local " + address + " ");
    }

    static TunnelSource encrypted(String address) {
        return new TunnelSource(" local " + address + " dev " + WireguardDevice.NAME + " ");
    }

    /** {@code details} is the output of {@code ip -d link show} for one device. */
    boolean isShownIn(String details) {
        return equals(ROUTED) ? !details.contains(" local ") : details.contains(clause);
    }
}
