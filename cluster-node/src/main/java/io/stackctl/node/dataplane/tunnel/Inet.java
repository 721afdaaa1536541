package io.stackctl.node.dataplane.tunnel;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** Converts the cluster state's address types to JDK addresses. */
public final class Inet {
    private Inet() {}

    public static InetAddress of(Ipv4Address address) {
        return of(ByteBuffer.allocate(Integer.BYTES).putInt(address.bits()).array());
    }

    public static InetAddress of(Ipv6Address address) {
        return of(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(address.high())
                .putLong(address.low())
                .array());
    }

    /** {@code address} has 4 or 16 bytes. */
    public static InetAddress of(byte[] address) {
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address must have 4 or 16 bytes", e);
        }
    }
}
