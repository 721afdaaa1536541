package io.stackctl.node.agent;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.agent.process.NetworkNamespace;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A TCP connection to a port of a container, for {@code port-forward}. It is opened inside the container's network
 * namespace, so it reaches only what a command in the container could reach, including servers on its loopback address.
 */
final class ForwardedConnection implements ContainerCommand {
    /** Connecting to a local port takes this long only if the server's backlog is full. */
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private static final int CHUNK_BYTES = 32 * 1024;
    private static final int MAX_PORT = 65_535;

    private final Socket socket;
    private final byte[] buffer = new byte[CHUNK_BYTES];

    private ForwardedConnection(Socket socket) {
        this.socket = socket;
    }

    static ForwardedConnection open(Processes processes, ContainerState container, int port) throws RuntimeFailure {
        if (port < 1 || port > MAX_PORT) {
            throw refused("invalid port " + port);
        }
        var process = processes
                .mainProcess(container)
                .orElseThrow(() -> refused(
                        "the daemon cannot see the container's process; a daemon in a container needs --pid host"));
        var addresses = new ArrayList<>(List.of("127.0.0.1", "::1"));
        container.addresses().ifPresent(assigned -> assigned.forEach(address -> addresses.add(address.toString())));
        try {
            return new ForwardedConnection(NetworkNamespace.call(process.pid(), () -> {
                // The PID may have been reused before the namespace was entered.
                if (!processes.isAlive(process)) {
                    throw new IOException("the container has exited");
                }
                return connect(addresses, port);
            }));
        } catch (IOException failure) {
            throw refused("cannot connect to port " + port + " of " + container.name() + ": " + failure.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw refused("the node's daemon is stopping");
        }
    }

    private static Socket connect(List<String> addresses, int port) throws IOException {
        var failures = new ArrayList<IOException>();
        for (var address : addresses) {
            var socket = new Socket(Proxy.NO_PROXY);
            try {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), CONNECT_TIMEOUT_MILLIS);
                return socket;
            } catch (IOException failure) {
                socket.close();
                failures.add(failure);
            }
        }
        throw failures.getFirst();
    }

    private static RuntimeFailure refused(String message) {
        return new RuntimeFailure(RuntimeFailure.Kind.REFUSED, message);
    }

    @Override
    public Optional<Output> next() throws RuntimeFailure {
        try {
            int count = socket.getInputStream().read(buffer);
            return count < 0
                    ? Optional.empty()
                    : Optional.of(new Output(false, Bytes.of(Arrays.copyOf(buffer, count))));
        } catch (IOException failure) {
            throw refused("lost the connection to the container: " + failure.getMessage());
        }
    }

    @Override
    public void write(byte[] input) {
        try {
            socket.getOutputStream().write(input);
        } catch (IOException _) {
            // The server has closed the connection. Its remaining output is still delivered.
        }
    }

    @Override
    public void endInput() {
        try {
            socket.shutdownOutput();
        } catch (IOException _) {
            // The server has closed the connection.
        }
    }

    @Override
    public int exitCode() {
        return 0;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The descriptor is released regardless.
        }
    }
}
