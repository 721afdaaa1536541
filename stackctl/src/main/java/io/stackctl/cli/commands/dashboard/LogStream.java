package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.LogEnd;
import io.stackctl.cli.client.LogFeed;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.output.LogExcerpt;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads logs for a dashboard page. */
final class LogStream {
    private final ClusterClient client;

    LogStream(ClusterClient client) {
        this.client = client;
    }

    /** Returns the lines of a task's log that say why it failed. */
    Value excerpt(String task) throws ClusterException, InterruptedException {
        var warnings = new ArrayList<String>();
        List<String> log = new LogEnd(client, Limits.EXCERPT_TIMEOUT).read(task, warnings::add);
        return new Fields()
                .put("lines", Value.of(LogExcerpt.of(log, Limits.EXCERPT_LINES)))
                .put("warnings", Value.of(warnings))
                .value();
    }

    /** Streams the log of a stack or, if {@code stack} is empty, of the service or task {@code target}. */
    void follow(String stack, String target, EventStream stream) throws IOException, InterruptedException {
        var targets = stack.isEmpty() ? List.of(target) : List.<String>of();
        var request = new Requests.Logs(
                stack, targets, true, Optional.empty(), Optional.empty(), Optional.of(Limits.LOG_TAIL_LINES));
        var lines = new LogLines(client);
        try (var feed = client.logs(request, warning -> warn(stream, warning))) {
            // A log can be idle for hours, so this thread detects a closed page and closes the feed.
            var heartbeatThread = Thread.ofVirtual().name("log-heartbeats").start(() -> sendHeartbeats(stream, feed));
            try {
                for (var line = feed.next(); line.isPresent(); line = feed.next()) {
                    stream.send(Json.compact(lines.describe(line.get())));
                }
            } catch (ClusterException failure) {
                warn(stream, String.valueOf(failure.getMessage()));
            } finally {
                heartbeatThread.interrupt();
            }
        }
    }

    private static void sendHeartbeats(EventStream stream, LogFeed feed) {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(Limits.HEARTBEAT_INTERVAL.toNanos());
                stream.sendHeartbeat();
            }
        } catch (InterruptedException _) {
            // The log has ended.
        } catch (IOException disconnected) {
            feed.close();
        }
    }

    private static void warn(EventStream stream, String text) {
        try {
            stream.send(Json.compact(new Fields().put("warning", Value.of(text)).value()));
        } catch (IOException disconnected) {
            // The next write fails too and ends the stream.
        }
    }
}
