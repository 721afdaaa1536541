package io.stackctl.node.dataplane.ingress;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/**
 * The PROXY protocol version 2 header for one TCP connection: the client's address and the address that it connected
 * to.
 */
final class ProxyHeader {
    private static final byte[] SIGNATURE = {0x0D, 0x0A, 0x0D, 0x0A, 0x00, 0x0D, 0x0A, 0x51, 0x55, 0x49, 0x54, 0x0A};

    /** Version 2, with the PROXY command. */
    private static final int VERSION_AND_COMMAND = 0x21;

    private static final int TCP_OVER_IPV4 = 0x11;
    private static final int TCP_OVER_IPV6 = 0x21;
    private static final int IPV4_BYTES = 4;
    private static final int PORTS_BYTES = 4;

    private ProxyHeader() {}

    /** The addresses are the two ends of one socket, so they have the same family. */
    static ByteBuf of(InetSocketAddress client, InetSocketAddress target) {
        byte[] source = bytes(client.getAddress());
        byte[] destination = bytes(target.getAddress());
        return Unpooled.buffer()
                .writeBytes(SIGNATURE)
                .writeByte(VERSION_AND_COMMAND)
                .writeByte(source.length == IPV4_BYTES ? TCP_OVER_IPV4 : TCP_OVER_IPV6)
                .writeShort(source.length + destination.length + PORTS_BYTES)
                .writeBytes(source)
                .writeBytes(destination)
                .writeShort(client.getPort())
                .writeShort(target.getPort());
    }

    /** Converts the IPv4-mapped addresses of a dual-stack socket to plain IPv4. */
    private static byte[] bytes(InetAddress address) {
        try {
            return InetAddress.getByAddress(address.getAddress()).getAddress();
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an IP address must have 4 or 16 bytes", impossible);
        }
    }
}
