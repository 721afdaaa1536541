package io.stackctl.node.engineapi.swarm;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes log lines in Docker's stream format. Each line gets a frame header that names its stream, except for TTY
 * output.
 *
 * @param details whether to prefix each line with its node, service and task IDs and the log driver's attributes
 */
record LogFrames(boolean details, boolean timestamps, boolean terminal) {
    private static final int HEADER_BYTES = 8;
    private static final byte STDOUT = 1;
    private static final byte STDERR = 2;
    /** A frame of this stream makes the client fail with the frame's text as the error. */
    private static final byte ERROR = 3;

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(9).toFormatter();

    byte[] of(Logs.Line line) {
        var text = new ByteArrayOutputStream();
        if (timestamps) {
            text.writeBytes(ascii(TIME.format(line.at()) + " "));
        }
        if (details) {
            text.writeBytes(ascii(attributes(line) + " "));
        }
        var content = line.text().toArray();
        text.writeBytes(content);
        if (content.length == 0 || content[content.length - 1] != '\n') {
            text.write('\n');
        }
        return framed(line.stderr() ? STDERR : STDOUT, text.toByteArray());
    }

    /** Sorted by key. Clients find the task by the IDs, so a container's variable must not replace them. */
    private static String attributes(Logs.Line line) {
        var values = new TreeMap<String, String>();
        for (var pair : line.attributes().split(",", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                values.put(pair.substring(0, equals), pair.substring(equals + 1));
            }
        }
        values.put("com.docker.swarm.node.id", line.node());
        values.put("com.docker.swarm.service.id", line.service());
        values.put("com.docker.swarm.task.id", line.task());
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    byte[] failure(String reason) {
        return framed(ERROR, ("Error grabbing logs: " + reason + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] framed(byte stream, byte[] text) {
        return terminal
                ? text
                : ByteBuffer.allocate(HEADER_BYTES + text.length)
                        .put(stream)
                        .put(new byte[3])
                        .putInt(text.length)
                        .put(text)
                        .array();
    }
}
