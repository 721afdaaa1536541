package io.stackctl.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Creates configs through a Docker API socket. Each client keeps one connection and uses little CPU itself. */
final class ConfigWriter {
    private static final String LENGTH = "content-length:";

    private ConfigWriter() {}

    /** Returns the creations per second. */
    static double rate(Path socket, int clients, int configs) throws InterruptedException, ExecutionException {
        long begin = System.nanoTime();
        Callable<Integer> client = () -> create(socket, configs / clients);
        int created = 0;
        try (var threads = Executors.newFixedThreadPool(clients)) {
            for (var done : threads.invokeAll(Collections.nCopies(clients, client))) {
                created += done.get();
            }
        }
        return created / ((System.nanoTime() - begin) / 1e9);
    }

    private static int create(Path socket, int count) throws IOException {
        var prefix = UUID.randomUUID().toString();
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                var responses = new BufferedReader(Channels.newReader(channel, StandardCharsets.ISO_8859_1))) {
            for (int number = 0; number < count; number++) {
                var body = "{\"Name\":\"" + prefix + "-" + number + "\",\"Data\":\"dmFsdWU=\"}";
                var request =
                        "POST /v1.41/configs/create HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body;
                channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
                readResponse(responses);
            }
        }
        return count;
    }

    private static void readResponse(BufferedReader responses) throws IOException {
        var status = responses.readLine();
        if (status == null || !status.contains(" 201 ")) {
            throw new IOException("cannot create a config: " + status);
        }
        int length = 0;
        for (var header = responses.readLine(); header != null && !header.isEmpty(); header = responses.readLine()) {
            if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            }
        }
        if (responses.skip(length) != length) {
            throw new IOException("the response is truncated");
        }
    }
}
