package io.stackctl.node.agent.probe;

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
    private final byte[] word;
    private final Set<InetAddress> members;
    private final DatagramSocket datagrams;
    private final ServerSocket streams;
    private final Semaphore open = new Semaphore(ProbeLimits.STREAMS);
    private final Set<InetAddress> heard = ConcurrentHashMap.newKeySet();

    private ProbeResponder(byte[] word, Set<InetAddress> members, DatagramSocket datagrams, ServerSocket streams) {
        this.word = word;
        this.members = Set.copyOf(members);
        this.datagrams = datagrams;
        this.streams = streams;
    }

    /**
     * Starts responding.
     *
     * @param own the address to listen on
     * @param port the UDP and TCP port; 0 picks a free port
     * @param word the token that starts all data of this probe
     */
    static ProbeResponder open(InetAddress own, int port, byte[] word, Set<InetAddress> members) throws IOException {
        var datagrams = new DatagramSocket(new InetSocketAddress(own, port));
        try {
            var streams = new ServerSocket(port, ProbeLimits.STREAMS, own);
            var door = new ProbeResponder(word, members, datagrams, streams);
            Thread.ofVirtual().name("probe-datagrams").start(door::answerDatagrams);
            Thread.ofVirtual().name("probe-streams").start(door::answerStreams);
            return door;
        } catch (IOException failure) {
            datagrams.close();
            throw failure;
        }
    }

    int udpPort() {
        return datagrams.getLocalPort();
    }

    int tcpPort() {
        return streams.getLocalPort();
    }

    /** The addresses from which probe packets were received. */
    Set<InetAddress> heard() {
        return Set.copyOf(heard);
    }

    private void answerDatagrams() {
        var packet = new DatagramPacket(new byte[ProbeLimits.PACKET], ProbeLimits.PACKET);
        while (!datagrams.isClosed()) {
            try {
                packet.setLength(ProbeLimits.PACKET);
                datagrams.receive(packet);
                boolean ours = packet.getLength() >= word.length
                        && Arrays.equals(packet.getData(), 0, word.length, word, 0, word.length);
                if (ours && members.contains(packet.getAddress())) {
                    heard.add(packet.getAddress());
                    datagrams.send(packet);
                }
            } catch (IOException _) {
                // The socket was closed, or one response failed and the sender will retry.
            }
        }
    }

    private void answerStreams() {
        while (!streams.isClosed()) {
            try {
                var socket = streams.accept();
                if (members.contains(socket.getInetAddress()) && open.tryAcquire()) {
                    Thread.startVirtualThread(() -> answer(socket));
                } else {
                    socket.close();
                }
            } catch (IOException _) {
                // The socket was closed, or the connection was reset before it was accepted.
            }
        }
    }

    private void answer(Socket socket) {
        try (socket) {
            socket.setSoTimeout((int) ProbeLimits.STREAM.toMillis());
            var begin = socket.getInputStream().readNBytes(word.length);
            if (Arrays.equals(begin, word)) {
                var data = socket.getInputStream().readNBytes(ProbeLimits.STREAM_BYTES);
                socket.getOutputStream().write(data);
            }
        } catch (IOException _) {
            // The sender reports the failure.
        } finally {
            open.release();
        }
    }

    @Override
    public void close() {
        datagrams.close();
        try {
            streams.close();
        } catch (IOException _) {
            // The responder is shutting down anyway.
        }
    }
}
