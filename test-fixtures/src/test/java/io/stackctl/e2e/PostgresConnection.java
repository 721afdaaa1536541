package io.stackctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** PostgreSQL's simple query protocol. Starting psql for each write would cost too much CPU. */
final class PostgresConnection {
    private static final int PROTOCOL_3 = 3 << 16;
    /** A row starts with the number of columns and the length of the first. */
    private static final int ROW_HEADER = 6;

    private final ScramLogin scram;
    private final Socket socket;
    private final DataInputStream in;

    /** For a server with trust authentication. */
    PostgresConnection(Socket socket) throws IOException {
        this(socket, "");
    }

    PostgresConnection(Socket socket, String password) throws IOException {
        this.scram = new ScramLogin(password);
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var user = "user\0postgres\0\0".getBytes(UTF_8);
        exchange(ByteBuffer.allocate(user.length + 8)
                .putInt(user.length + 8)
                .putInt(PROTOCOL_3)
                .put(user));
    }

    /** Returns the rows of a query with one column, one per line, after the server has committed it. */
    String query(String statement) throws IOException {
        var text = (statement + "\0").getBytes(UTF_8);
        return exchange(ByteBuffer.allocate(text.length + 5)
                .put((byte) 'Q')
                .putInt(text.length + 4)
                .put(text));
    }

    private String exchange(ByteBuffer request) throws IOException {
        socket.getOutputStream().write(request.array(), request.arrayOffset(), request.position());
        var rows = new StringBuilder();
        while (true) {
            int type = in.readByte();
            var body = new byte[in.readInt() - 4];
            in.readFully(body);
            switch (type) {
                case 'D' ->
                    rows.append(new String(body, ROW_HEADER, body.length - ROW_HEADER, UTF_8))
                            .append('\n');
                case 'R' -> socket.getOutputStream().write(scram.respond(body));
                case 'E' -> throw new IOException(new String(body, UTF_8).replace('\0', ' '));
                case 'Z' -> {
                    return rows.toString();
                }
                default -> {}
            }
        }
    }
}
