package io.stackctl.cli.commands.dashboard;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Sends server-sent events to one page. A closed page is detected at the next write. */
final class EventStream implements AutoCloseable {
    private final OutputStream body;

    private EventStream(OutputStream body) {
        this.body = body;
    }

    static EventStream open(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
        exchange.sendResponseHeaders(200, 0);
        return new EventStream(exchange.getResponseBody());
    }

    /** Sends one event. {@code data} must not contain line breaks; compact JSON has none. */
    void send(String data) throws IOException {
        write("data: " + data + "\n\n");
    }

    void send(String type, String data) throws IOException {
        write("event: " + type + "\ndata: " + data + "\n\n");
    }

    /** Sends a heartbeat, which fails if the page was closed. */
    void sendHeartbeat() throws IOException {
        write(":\n\n");
    }

    private synchronized void write(String text) throws IOException {
        body.write(text.getBytes(StandardCharsets.UTF_8));
        body.flush();
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
