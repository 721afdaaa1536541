package io.stackctl.node.dataplane.tunnel;

import io.stackctl.spec.Ipv4Address;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * Derives a MAC address from an IP address, the same way on every node and engine, so that other nodes know it in
 * advance.
 */
public final class HardwareAddress {
    private static final HexFormat FORMAT = HexFormat.ofDelimiter(":");
    private static final byte[] PREFIX = {0x02, 0x42};

    private HardwareAddress() {}

    public static String of(Ipv4Address address) {
        return FORMAT.formatHex(ByteBuffer.allocate(PREFIX.length + Integer.BYTES)
                .put(PREFIX)
                .putInt(address.bits())
                .array());
    }
}
