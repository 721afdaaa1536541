package io.stackctl.cluster;

/**
 * The VXLAN settings that carry one network's traffic between nodes.
 *
 * @param id the VXLAN ID. stackctl uses IDs from {@link #FIRST} up; swarm mode, which may run on the same hosts, uses
 *     lower IDs
 * @param mtu the MTU of the network's interfaces, derived from the smallest MTU between nodes when the network was
 *     created
 * @param encrypted whether nodes exchange the traffic only through WireGuard. Fixed when the VXLAN is allocated,
 *     because it determines the containers' MTU
 */
public record Vxlan(int id, int mtu, boolean encrypted) {
    public static final int FIRST = 0x80_0000;

    public static final int LAST = 0xFF_FFFE;

    /** The VXLAN ID for routing mesh traffic that nodes forward to each other, which belongs to no network. */
    public static final int TRANSIT = 0xFF_FFFF;

    /** The bytes that VXLAN encapsulation adds to a packet. */
    public static final int OVERHEAD = 50;

    /** The bytes that WireGuard adds on top of VXLAN. */
    public static final int WIREGUARD_OVERHEAD = 60;

    /** The minimum IPv4 MTU. Packets are fragmented on a network path with a smaller MTU. */
    public static final int LEAST_MTU = 576;

    public Vxlan {
        if (id < FIRST || id > LAST) {
            throw new IllegalArgumentException("a VXLAN ID must be between " + FIRST + " and " + LAST);
        }
    }
}
