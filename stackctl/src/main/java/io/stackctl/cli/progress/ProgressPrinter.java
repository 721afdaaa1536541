package io.stackctl.cli.progress;

import io.stackctl.report.WaitAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Prints progress on stderr while a command waits for a stack or service. Called from one thread. */
public sealed interface ProgressPrinter
        permits LiveProgress, PlainProgress, JsonProgress, QuietProgress, GitHubProgress, ReportProgress {
    /** Shows a new state of the stack and the events since the previous state. */
    void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft);

    /** Called at least once per {@link #interval} while no new state arrives. */
    void tick(Instant now, Optional<Duration> timeLeft);

    /** Shows a task failure followed by an excerpt of the task's log. Every output mode shows it. */
    void showFailure(ProgressEvent failure, List<String> log, Instant now);

    /** Shows an informational message about the whole stack. */
    void showMessage(String text, Instant now);

    /** Shows what would shorten a wait. Output for scripts gets no line. */
    default void showAdvice(WaitAdvice advice, Instant now) {}

    /** Replaces a live view, which the result has made obsolete. Output for logs and scripts gets no line. */
    default void replaceView(String result) {}

    /** How often the output must be refreshed when nothing changes. */
    Duration interval();

    /** Leaves the cursor where other output can follow. */
    void end();

    /**
     * Called when the wait ends or is interrupted, possibly from another thread. {@code failure} is the reason if it
     * did not succeed.
     */
    default void onFinished(Optional<String> failure) {}
}
