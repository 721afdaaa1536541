package io.stackctl.node.dataplane.dns;

import io.stackctl.fixtures.Await;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** A fake host resolver that returns scripted responses and records its queries. */
final class FakeResolver implements AutoCloseable {
    private final DatagramSocket udp;
    private final ServerSocket tcp;
    private final Thread udpThread;
    private final BlockingQueue<byte[]> requested = new LinkedBlockingQueue<>();

    /** Responds to each UDP query with all datagrams in the list, in order. */
    FakeResolver(InetSocketAddress address, Function<byte[], List<byte[]>> overUdp, Function<byte[], byte[]> overTcp)
            throws IOException {
        udp = new DatagramSocket(address);
        tcp = new ServerSocket(address.getPort(), 50, address.getAddress());
        udpThread = Thread.ofVirtual().start(() -> untilClosed(() -> serveUdp(overUdp)));
        Thread.ofVirtual().start(() -> untilClosed(() -> serveTcp(overTcp)));
    }

    /** Over TCP, this resolver echoes each query, which is not a valid response. */
    static FakeResolver overUdp(InetSocketAddress address, Function<byte[], List<byte[]>> responses)
            throws IOException {
        return new FakeResolver(address, responses, query -> query);
    }

    static FakeResolver silent(InetSocketAddress address) throws IOException {
        return overUdp(address, _ -> List.of());
    }

    static FakeResolver saying(InetSocketAddress address, String ip) throws IOException {
        return new FakeResolver(
                address, query -> List.of(addressResponse(query, ip)), query -> addressResponse(query, ip));
    }

    /** Builds a response with one A record. The query must have no additional records. */
    static byte[] addressResponse(byte[] query, String ip) {
        byte[] response = Arrays.copyOf(query, query.length + 16);
        response[2] |= (byte) 0x80;
        response[7] = 1;
        byte[] record = {(byte) 0xC0, 12, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4};
        System.arraycopy(record, 0, response, query.length, record.length);
        System.arraycopy(InetAddress.ofLiteral(ip).getAddress(), 0, response, query.length + 12, 4);
        return response;
    }

    /** Returns a copy of the query with the given bits in the two flag bytes. */
    static byte[] bare(byte[] query, int flags) {
        byte[] response = query.clone();
        response[2] = (byte) (flags >> 8);
        response[3] = (byte) flags;
        return response;
    }

    /** Returns the queue of received UDP queries. */
    BlockingQueue<byte[]> requested() {
        return requested;
    }

    private void serveUdp(Function<byte[], List<byte[]>> responses) throws IOException {
        var packet = new DatagramPacket(new byte[4096], 4096);
        udp.receive(packet);
        byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
        requested.add(query);
        for (byte[] response : responses.apply(query)) {
            udp.send(new DatagramPacket(response, response.length, packet.getSocketAddress()));
        }
    }

    private void serveTcp(Function<byte[], byte[]> response) throws IOException {
        try (var socket = tcp.accept()) {
            var in = new DataInputStream(socket.getInputStream());
            var query = new byte[in.readUnsignedShort()];
            in.readFully(query);
            byte[] bytes = response.apply(query);
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeShort(bytes.length);
            out.write(bytes);
            out.flush();
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void untilClosed(Step step) {
        try {
            while (true) {
                step.run();
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
        // Until its receiver wakes up, the socket still swallows queries instead of refusing them.
        Await.until("the resolver has released its port", Duration.ofSeconds(60), () -> !udpThread.isAlive());
    }
}
