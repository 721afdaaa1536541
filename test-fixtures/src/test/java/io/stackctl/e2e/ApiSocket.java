package io.stackctl.e2e;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** A minimal Docker Engine API client that sends one request per connection. */
record ApiSocket(Path socket) {
    static final JsonMapper JSON = new JsonMapper();
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3}) .*");

    /** A response. {@code body} is a missing node if it is not JSON, and the first value of a stream. */
    record Response(int status, JsonNode body, String text) {}

    Response delete(String target) throws IOException {
        return query("DELETE " + target, "");
    }

    Response get(String target) throws IOException {
        return query("GET " + target, "");
    }

    Response post(String target, JsonNode body) throws IOException {
        var text = body.toString();
        var length = text.getBytes(StandardCharsets.UTF_8).length;
        return query(
                "POST " + target, "Content-Type: application/json\r\nContent-Length: " + length + "\r\n\r\n" + text);
    }

    /** {@code rest} holds the remaining headers and the body. */
    private Response query(String what, String rest) throws IOException {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            // HTTP/1.0 avoids a chunked response.
            var request =
                    what + " HTTP/1.0\r\nHost: docker\r\nConnection: close\r\n" + (rest.isEmpty() ? "\r\n" : rest);
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
            var response = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
            var status = STATUS.matcher(response.lines().findFirst().orElse(""));
            if (!status.matches()) {
                throw new IOException("no response to " + what + ": " + response);
            }
            int end = response.indexOf("\r\n\r\n");
            var head = response.substring(0, end);
            return new Response(
                    Integer.parseInt(status.group(1)),
                    head.contains("application/json") && !head.contains("chunked")
                            ? JSON.reader()
                                    .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                                    .readTree(response.substring(end))
                            : MissingNode.getInstance(),
                    response.substring(end + 4));
        }
    }
}
