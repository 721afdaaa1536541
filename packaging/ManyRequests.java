import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * Asks a daemon's Docker socket what command lines ask it, very often. Java's cache remembers what was called most, and has that compiled soon
 * after the next start: a daemon that nobody asks often would take three times as long for each first answer.
 *
 * <p>{@code java packaging/ManyRequests.java SOCKET TIMES}
 */
final class ManyRequests {
    private ManyRequests() {}

    public static void main(String[] arguments) throws IOException {
        var socket = UnixDomainSocketAddress.of(arguments[0]);
        int times = Integer.parseInt(arguments[1]);
        for (int time = 0; time < times; time++) {
            try (var connection = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                connection.connect(socket);
                for (var request : List.of("HEAD /_ping", "GET /services?status=true", "GET /tasks")) {
                    ask(connection, request);
                }
            }
        }
    }

    private static void ask(SocketChannel connection, String request) throws IOException {
        connection.write(ByteBuffer.wrap((request + " HTTP/1.1\r\nHost: docker\r\nUser-Agent: Docker-Client/28.2.2 (linux)\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII)));
        var answer = new StringBuilder();
        var buffer = ByteBuffer.allocate(1 << 16);
        while (!isWhole(answer.toString(), request.startsWith("HEAD"))) {
            if (connection.read(buffer.clear()) < 0) {
                throw new EOFException("the daemon closed the connection after " + answer);
            }
            answer.append(StandardCharsets.ISO_8859_1.decode(buffer.flip()));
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
