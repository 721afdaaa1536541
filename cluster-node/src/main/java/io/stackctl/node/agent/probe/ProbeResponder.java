package io.stackctl.node.agent.probe;

import io.stackctl.node.probe.ProbeLimits;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Echoes probe packets that other nodes send through the tunnel. It responds only to listed nodes, only to data that
 * starts with the probe's token, and never with more bytes than it received.
 */
final class ProbeResponder implements AutoCloseable {
    private final byte[] token;
    private final Set<InetAddress> members;
    private final DatagramSocket udpSocket;
    private final ServerSocket tcpListener;
    private final Semaphore connectionPermits = new Semaphore(ProbeLimits.MAX_STREAMS);
    private final Set<InetAddress> senders = ConcurrentHashMap.newKeySet();

    private ProbeResponder(byte[] token, Set<InetAddress> members, DatagramSocket udpSocket, ServerSocket tcpListener) {
        this.token = token;
        this.members = Set.copyOf(members);
        this.udpSocket = udpSocket;
        this.tcpListener = tcpListener;
    }

    /**
     * Starts responding.
     *
     * @param localAddress the address to listen on
     * @param port the UDP and TCP port; 0 picks a free port
     * @param token the token that prefixes every packet and stream of this probe
     */
    static ProbeResponder open(InetAddress localAddress, int port, byte[] token, Set<InetAddress> members)
            throws IOException {
        var udpSocket = new DatagramSocket(new InetSocketAddress(localAddress, port));
        try {
            var tcpListener = new ServerSocket(port, ProbeLimits.MAX_STREAMS, localAddress);
            var responder = new ProbeResponder(token, members, udpSocket, tcpListener);
            Thread.ofVirtual().name("probe-datagrams").start(responder::serveDatagrams);
            Thread.ofVirtual().name("probe-streams").start(responder::serveStreams);
            return responder;
        } catch (IOException failure) {
            udpSocket.close();
            throw failure;
        }
    }

    int udpPort() {
        return udpSocket.getLocalPort();
    }

    int tcpPort() {
        return tcpListener.getLocalPort();
    }

    /** The addresses from which probe packets were received. */
    Set<InetAddress> senders() {
        return Set.copyOf(senders);
    }

    private void serveDatagrams() {
        var packet = new DatagramPacket(new byte[ProbeLimits.MAX_PACKET_BYTES], ProbeLimits.MAX_PACKET_BYTES);
        while (!udpSocket.isClosed()) {
            try {
                packet.setLength(ProbeLimits.MAX_PACKET_BYTES);
                udpSocket.receive(packet);
                boolean hasToken = packet.getLength() >= token.length
                        && Arrays.equals(packet.getData(), 0, token.length, token, 0, token.length);
                if (hasToken && members.contains(packet.getAddress())) {
                    senders.add(packet.getAddress());
                    udpSocket.send(packet);
                }
            } catch (IOException _) {
                // The socket was closed, or one response failed and the sender will retry.
            }
        }
    }

    private void serveStreams() {
        while (!tcpListener.isClosed()) {
            try {
                var socket = tcpListener.accept();
                if (members.contains(socket.getInetAddress()) && connectionPermits.tryAcquire()) {
                    Thread.startVirtualThread(() -> respond(socket));
                } else {
                    socket.close();
                }
            } catch (IOException _) {
                // The socket was closed, or the connection was reset before it was accepted.
            }
        }
    }

    private void respond(Socket socket) {
        try (socket) {
            socket.setSoTimeout((int) ProbeLimits.STREAM_TIMEOUT.toMillis());
            var prefix = socket.getInputStream().readNBytes(token.length);
            if (Arrays.equals(prefix, token)) {
                var data = socket.getInputStream().readNBytes(ProbeLimits.STREAM_BYTES);
                socket.getOutputStream().write(data);
            }
        } catch (IOException _) {
            // The sender reports the failure.
        } finally {
            connectionPermits.release();
        }
    }

    @Override
    public void close() {
        udpSocket.close();
        try {
            tcpListener.close();
        } catch (IOException _) {
            // The responder is shutting down anyway.
        }
    }
}
