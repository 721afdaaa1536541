package io.stackctl.cli.progress;

import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/** Prints one JSON object per line for scripts: each changed state, each event and each informational message. */
final class JsonProgress implements ProgressPrinter {
    private final PrintStream err;
    private final String stack;
    private Optional<Value> last = Optional.empty();

    JsonProgress(PrintStream err, String stack) {
        this.err = err;
        this.stack = stack;
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        events.stream()
                .filter(event -> event.failedTask().isEmpty() && !event.text().isEmpty())
                .forEach(event -> event(event.service(), event.text(), now));
        Value services = new Value.Items(
                view.services().stream().map(JsonProgress::service).toList());
        if (!last.equals(Optional.of(services))) {
            var fields = commonFields(now, "state");
            fields.put("services", services);
            print(fields);
        }
        last = Optional.of(services);
    }

    private static Value service(ServiceView service) {
        var fields = new LinkedHashMap<String, Value>();
        fields.put("name", Value.of(service.name()));
        fields.put("mark", Value.of(service.mark().name().toLowerCase(Locale.ROOT)));
        fields.put("done", Value.of(service.done()));
        fields.put("wanted", Value.of(service.desired()));
        fields.put("state", Value.of(service.state()));
        fields.put("detail", Value.of(service.detail()));
        fields.put("replicas", Value.of(service.replicaCount()));
        return new Value.Struct(fields);
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {}

    @Override
    public void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        event(failure.service(), failure.text(), now);
        log.forEach(line -> event(failure.service(), line, now));
    }

    @Override
    public void showMessage(String text, Instant now) {
        event("", text, now);
    }

    private void event(String service, String text, Instant now) {
        var fields = commonFields(now, "event");
        fields.put("service", Value.of(service));
        fields.put("text", Value.of(text));
        print(fields);
    }

    private SequencedMap<String, Value> commonFields(Instant now, String kind) {
        var fields = new LinkedHashMap<String, Value>();
        fields.put("time", Value.of(now.toString()));
        fields.put("stack", Value.of(stack));
        fields.put("kind", Value.of(kind));
        return fields;
    }

    private void print(SequencedMap<String, Value> fields) {
        err.println(Json.compact(new Value.Struct(fields)));
    }

    @Override
    public Duration interval() {
        return Limits.HEARTBEAT_INTERVAL;
    }

    @Override
    public void end() {}
}
