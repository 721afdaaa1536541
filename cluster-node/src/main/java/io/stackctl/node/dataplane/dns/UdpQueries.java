package io.stackctl.node.dataplane.dns;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Handles queries that arrive over UDP. */
final class UdpQueries extends SimpleChannelInboundHandler<DatagramPacket> {
    private final Responder responder;

    UdpQueries(Responder responder) {
        this.responder = responder;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        InetSocketAddress client = packet.sender();
        Channel channel = context.channel();
        byte[] message = ByteBufUtil.getBytes(packet.content());
        responder.handleUdp(client.getAddress(), message, channel.eventLoop(), response -> {
            var _ = channel.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(response), client));
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // An ICMP error from a client that went away must not close the socket for other clients.
        if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
        }
    }
}
