import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Sends many common reads and writes to a daemon's Docker socket. The AOT cache records which methods were compiled, and the
 * next daemon compiles them on first use and without profiling, which would make them run at half the speed.
 *
 * <p>{@code java packaging/ManyRequests.java SOCKET TIMES [--only-writes]}
 */
final class ManyRequests {
    /** Writes are slower than reads, and a few hundred are enough for their methods to be compiled. */
    private static final int ROUNDS_PER_WRITE = 6;

    private ManyRequests() {}

    public static void main(String[] arguments) throws IOException {
        var socket = UnixDomainSocketAddress.of(arguments[0]);
        int times = Integer.parseInt(arguments[1]);
        boolean onlyWrites = List.of(arguments).contains("--only-writes");
        var reads = onlyWrites ? List.<String>of() : List.of("HEAD /_ping", "GET /services?status=true", "GET /tasks");
        for (int time = 0; time < times; time++) {
            try (var connection = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                connection.connect(socket);
                for (var request : reads) {
                    ask(connection, request, "");
                }
                if (onlyWrites || time % ROUNDS_PER_WRITE == 0) {
                    ask(connection, "POST /configs/create", "{\"Name\":\"train" + UUID.randomUUID() + "\",\"Data\":\"dHJhaW4=\"}");
                }
            }
        }
    }

    private static void ask(SocketChannel connection, String request, String json) throws IOException {
        var headers = "Host: docker\r\nUser-Agent: Docker-Client/28.2.2 (linux)\r\n"
                + (json.isEmpty() ? "" : "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n");
        connection.write(ByteBuffer.wrap((request + " HTTP/1.1\r\n" + headers + "\r\n" + json).getBytes(StandardCharsets.US_ASCII)));
        var answer = new StringBuilder();
        var buffer = ByteBuffer.allocate(1 << 16);
        while (!isWhole(answer.toString(), request.startsWith("HEAD"))) {
            if (connection.read(buffer.clear()) < 0) {
                throw new EOFException("the daemon closed the connection after " + answer);
            }
            answer.append(StandardCharsets.ISO_8859_1.decode(buffer.flip()));
        }
        if (!json.isEmpty() && !answer.toString().startsWith("HTTP/1.1 201")) {
            throw new IOException(request + " failed: " + answer);
        }
    }

    private static boolean isWhole(String answer, boolean headOnly) {
        int end = answer.indexOf("\r\n\r\n");
        if (end < 0 || headOnly) {
            return end >= 0;
        }
        var length = answer.substring(0, end).toLowerCase(Locale.ROOT).split("content-length: ", 2)[1].split("\r\n", 2)[0];
        return answer.length() >= end + 4 + Integer.parseInt(length);
    }
}
