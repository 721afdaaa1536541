package io.stackctl.cli.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.LogFeed;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Streams the log of a service or task to a page. */
final class LogStream {
    private final ClusterClient client;
    private final String target;

    LogStream(ClusterClient client, String target) {
        this.client = client;
        this.target = target;
    }

    void to(EventStream stream) throws IOException, InterruptedException {
        var question = new Requests.Logs(
                "", List.of(target), true, Optional.empty(), Optional.empty(), Optional.of(Limits.LOG_LINES));
        try (var feed = client.logs(question, warning -> warn(stream, warning))) {
            // A log can be idle for hours, so this thread detects a closed page and closes the feed.
            var beats = Thread.ofVirtual().name("log-beats").start(() -> beat(stream, feed));
            try {
                for (var line = feed.next(); line.isPresent(); line = feed.next()) {
                    stream.send(json(line.get()));
                }
            } catch (ClusterException failure) {
                warn(stream, String.valueOf(failure.getMessage()));
            } finally {
                beats.interrupt();
            }
        }
    }

    private static void beat(EventStream stream, LogFeed feed) {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(Limits.BEAT.toNanos());
                stream.beat();
            }
        } catch (InterruptedException _) {
            // The log has ended.
        } catch (IOException gone) {
            feed.close();
        }
    }

    private static void warn(EventStream stream, String text) {
        try {
            stream.send(Json.compact(new Fields().put("warning", Value.of(text)).value()));
        } catch (IOException gone) {
            // The next write fails too and ends the stream.
        }
    }

    private static String json(LoggedLine line) {
        var text = new String(line.text().toArray(), StandardCharsets.UTF_8).stripTrailing();
        return Json.compact(new Fields()
                .put("at", Value.of(line.at().toEpochMilli()))
                .put("task", Value.of(line.taskId()))
                .put("err", Value.of(line.stderr()))
                .put(
                        "text",
                        Value.of(text.length() > Limits.LOG_LINE ? text.substring(0, Limits.LOG_LINE) + "…" : text))
                .value());
    }
}
