package io.stackctl.cli.progress;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Prints failures only. */
final class QuietProgress implements ProgressPrinter {
    private final PrintStream err;
    private final String subject;

    /** {@code subject} is the name of the awaited stack or service. */
    QuietProgress(PrintStream err, String subject) {
        this.err = err;
        this.subject = subject;
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {}

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {}

    @Override
    public void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        err.println(failure.subject(subject) + ": " + failure.text());
        log.forEach(err::println);
    }

    @Override
    public void showMessage(String text, Instant now) {}

    @Override
    public Duration interval() {
        return Limits.HEARTBEAT_INTERVAL;
    }

    @Override
    public void end() {}
}
