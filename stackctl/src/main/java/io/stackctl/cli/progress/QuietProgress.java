package io.stackctl.cli.progress;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Prints failures only. */
final class QuietProgress implements ProgressPrinter {
    private final PrintStream err;
    private final String whole;

    /** {@code whole} is the name of the awaited stack or service. */
    QuietProgress(PrintStream err, String whole) {
        this.err = err;
        this.whole = whole;
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {}

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {}

    @Override
    public void failed(ProgressEvent failure, List<String> log, Instant now) {
        err.println(failure.subject(whole) + ": " + failure.text());
        log.forEach(err::println);
    }

    @Override
    public void remark(String text, Instant now) {}

    @Override
    public Duration interval() {
        return Limits.HEARTBEAT;
    }

    @Override
    public void end() {}
}
