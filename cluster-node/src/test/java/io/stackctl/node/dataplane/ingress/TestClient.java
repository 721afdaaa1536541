package io.stackctl.node.dataplane.ingress;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A client of a published port. */
final class TestClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final Socket socket = new Socket();
    private final BufferedReader in;

    TestClient(String address, int port) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), TIMEOUT_MILLIS);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    }

    TestClient(int port) throws IOException {
        this("127.0.0.1", port);
    }

    Socket socket() {
        return socket;
    }

    void send(String line) throws IOException {
        socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads the next line of the response. */
    String receive() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("the connection closed without a response");
        }
        return line;
    }

    /** Sends a line, checks the echo, and returns the ID of the backend that responded. */
    String query(String line) throws IOException {
        send(line);
        String[] response = receive().split(" ", 2);
        if (!response[1].equals(line)) {
            throw new IOException("sent " + line + ", received " + response[1]);
        }
        return response[0];
    }

    /** Sends one request on a new connection. */
    static String queryOnce(int port, String line) throws IOException {
        try (var client = new TestClient(port)) {
            return client.query(line);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
