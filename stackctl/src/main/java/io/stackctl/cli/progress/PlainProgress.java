package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.report.WaitAdvice;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;

/** Prints timestamped lines for logs: each event, and at growing intervals what the command is still waiting for. */
final class PlainProgress implements ProgressPrinter {
    private static final int SUBJECT_WIDTH = 14;

    private final PrintStream err;
    private final String stack;
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    /** Not a ZoneId, because creating the first ZoneId makes Java search every jar for time zone rule providers. */
    private final TimeZone zone;

    private final boolean printsDetails;
    private final Set<WaitReason.Dependency> mentionedDependencies = new HashSet<>();

    private Optional<StackView> last = Optional.empty();
    private Optional<Instant> lastChange = Optional.empty();
    private Optional<Instant> lastPrinted = Optional.empty();
    private Duration heartbeatInterval = Limits.HEARTBEAT_INTERVAL;

    PlainProgress(PrintStream err, String stack, TimeZone zone, boolean printsDetails) {
        this.printsDetails = printsDetails;
        this.err = err;
        this.stack = stack;
        this.zone = zone;
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        if (last.isEmpty()) {
            err.println(line(
                    "",
                    view.lines(timeLeft)
                            .getFirst()
                            .substring(view.name().length())
                            .strip(),
                    now));
            lastPrinted = Optional.of(now);
        }
        if (!last.map(StackView::waitingFor).equals(Optional.of(view.waitingFor()))) {
            heartbeatInterval = Limits.HEARTBEAT_INTERVAL;
            lastChange = Optional.of(now);
        }
        last = Optional.of(view);
        for (ProgressEvent event : events) {
            // Many tasks wait for the same service. If that lasts, the heartbeat lists them all.
            boolean isRepeated = event.dependency().isPresent()
                    && !mentionedDependencies.add(event.dependency().get());
            if (event.failedTask().isEmpty() && (printsDetails || !isRepeated)) {
                print(event.service(), List.of(event.plainText()), now);
            }
        }
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {
        Instant since = lastPrinted.orElse(now);
        lastPrinted = Optional.of(since);
        if (Duration.between(since, now).compareTo(heartbeatInterval) < 0) {
            return;
        }
        String waiting = last.map(StackView::waitingFor).orElse("");
        String idleSuffix = lastChange
                .map(then -> " ("
                        + Durations.brief(
                                Duration.ofSeconds(Duration.between(then, now).toSeconds())) + " since last change)")
                .orElse("");
        print("", List.of("still waiting" + (waiting.isEmpty() ? "" : ": " + waiting) + idleSuffix), now);
        heartbeatInterval = Collections.min(List.of(heartbeatInterval.multipliedBy(2), Limits.MAX_HEARTBEAT_INTERVAL));
    }

    @Override
    public void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        print(failure.service(), List.of(failure.text()), now);
        print(failure.service(), log, now);
    }

    @Override
    public void showAdvice(WaitAdvice advice, Instant now) {
        print(advice.service(), List.of("note: " + advice.text()), now);
    }

    @Override
    public void showMessage(String text, Instant now) {
        print("", List.of(text), now);
    }

    private void print(String service, List<String> lines, Instant now) {
        lines.forEach(line -> err.println(line(service, line, now)));
        lastPrinted = Optional.of(now);
    }

    private String line(String service, String text, Instant now) {
        String subject = service.isEmpty() ? stack : stack + "/" + service;
        String gap = " ".repeat(Math.max(0, SUBJECT_WIDTH - subject.length()));
        var offset =
                ZoneOffset.ofTotalSeconds((int) TimeUnit.MILLISECONDS.toSeconds(zone.getOffset(now.toEpochMilli())));
        return (TIME_FORMAT.format(now.atOffset(offset)) + " " + subject + gap + " " + text).stripTrailing();
    }

    @Override
    public Duration interval() {
        return Limits.HEARTBEAT_INTERVAL;
    }

    @Override
    public void end() {}
}
