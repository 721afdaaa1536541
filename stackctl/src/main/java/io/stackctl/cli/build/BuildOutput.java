package io.stackctl.cli.build;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.TerminalWidth;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.output.LiveArea;
import io.stackctl.template.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The output of one build or push. Unless the user asks for all of it, only the current step is shown from time to time. */
final class BuildOutput {
    private static final Pattern TERMINAL_CODES = Pattern.compile("\\e\\[[0-9;]*[A-Za-z]|\\r");

    /** The start of a step, as BuildKit and the legacy builder print it. */
    private static final Pattern STEP = Pattern.compile("(?m)^(?:#\\d+ (?=\\[|exporting to )|(?=Step \\d+/))(.+)\\n");

    private static final Duration LIVE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(10);
    private static final int CHUNK_CHARACTERS = 8 << 10;
    private static final int KEPT_CHARACTERS = 1 << 20;

    /** How much of the output a failure's message has if stderr may carry no other text. */
    private static final int QUIET_CHARACTERS = 4 << 10;

    private final CommandContext context;
    private final boolean quiet;
    private final boolean complete;
    private final boolean live;
    private final LiveArea area;
    private final TerminalWidth width = new TerminalWidth();
    private final StringBuilder tail = new StringBuilder();
    private boolean truncated;
    private volatile String step = "";

    BuildOutput(CommandContext context, boolean quiet) {
        this.context = context;
        this.quiet = quiet;
        this.complete = !quiet && context.globals().printsDetails();
        this.live = context.terminal().errIsTerminal()
                && !context.environment().getOrDefault("TERM", "dumb").equals("dumb");
        this.area = LiveArea.of(context.terminal().err());
    }

    /** Reads the output until it ends, and returns its last part. */
    String read(InputStream output) throws IOException {
        return read(output, live ? LIVE_INTERVAL : PLAIN_INTERVAL);
    }

    String read(InputStream output, Duration interval) throws IOException {
        long startedAt = System.nanoTime();
        try (var timer =
                Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
            if (!quiet && !complete) {
                var _ = timer.scheduleWithFixedDelay(
                        () -> showStep(Duration.ofNanos(System.nanoTime() - startedAt)),
                        interval.toNanos(),
                        interval.toNanos(),
                        TimeUnit.NANOSECONDS);
            }
            var reader = new InputStreamReader(output, StandardCharsets.UTF_8);
            var chunk = new char[CHUNK_CHARACTERS];
            for (int count = reader.read(chunk); count >= 0; count = reader.read(chunk)) {
                // The legacy builder colors its output and redraws lines. The terminal's stream would print those
                // control codes escaped.
                add(TERMINAL_CODES.matcher(new String(chunk, 0, count)).replaceAll(""));
            }
        } finally {
            area.clear();
        }
        return tail.toString();
    }

    private void add(String text) {
        if (complete) {
            context.terminal().err().print(text);
            context.terminal().err().flush();
        }
        // A step's line may have begun in the previous chunk.
        int from = Math.max(0, tail.length() - CHUNK_CHARACTERS);
        tail.append(text);
        var steps = STEP.matcher(tail).region(from, tail.length()).useAnchoringBounds(false);
        while (steps.find()) {
            step = steps.group(1);
        }
        if (tail.length() > 2 * KEPT_CHARACTERS) {
            tail.delete(0, tail.length() - KEPT_CHARACTERS);
            truncated = true;
        }
    }

    private void showStep(Duration elapsed) {
        var line = "  " + Durations.brief(Duration.ofSeconds(elapsed.toSeconds())) + " so far"
                + (step.isEmpty() ? "" : ": " + TerminalText.singleLine(context.hideSecrets(step)));
        // A line that wraps could not be redrawn.
        int columns = live ? width.columns() - 1 : TerminalWidth.DEFAULT_WIDTH;
        line = line.substring(0, Math.clamp(columns, 0, line.length()));
        if (live) {
            area.draw(List.of(line), List.of());
        } else {
            context.printNotice(line);
        }
    }

    /** Prints what the user has not seen of a failed command's output. Returns the text to append to the error message. */
    String explainFailure() {
        if (quiet) {
            return "\n"
                    + tail.substring(Math.max(0, tail.length() - QUIET_CHARACTERS))
                            .strip();
        }
        if (!complete && !tail.isEmpty()) {
            context.printNotice((truncated ? "(the beginning of the output is omitted)\n" : "")
                    + tail.toString().stripTrailing());
        }
        return "";
    }
}
