package io.stackctl.cli.progress;

import io.stackctl.cli.output.LiveArea;
import io.stackctl.report.WaitAdvice;
import io.stackctl.template.TerminalText;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Draws the services on a terminal and redraws them in place. Lines are truncated to the terminal's width so that
 * they do not wrap.
 */
final class LiveProgress implements ProgressPrinter {
    private static final String[] FRAMES = {"⠋", "⠙", "⠹", "⠸", "⠼", "⠴", "⠦", "⠧", "⠇", "⠏"};

    /** Replaces the spinner in the last frame. */
    private static final String UNFINISHED = "…";

    private final PrintStream err;
    private final LiveArea area;
    private final String subject;
    private final boolean color;
    private final IntSupplier width;
    private Optional<StackView> view = Optional.empty();
    private int frame;

    /**
     * Draws on {@code err}. {@code width} is read at each redraw; {@code subject} is the name of the awaited stack or
     * service.
     */
    LiveProgress(PrintStream err, String subject, boolean color, IntSupplier width) {
        this.err = err;
        this.area = LiveArea.of(err);
        this.subject = subject;
        this.color = color;
        this.width = width;
    }

    @Override
    public void show(StackView next, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        view = Optional.of(next);
        draw(timeLeft);
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {
        frame = (frame + 1) % FRAMES.length;
        draw(timeLeft);
    }

    @Override
    public void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        area.clear();
        err.println(failure.subject(subject) + "  " + failure.text());
        log.forEach(err::println);
        draw(Optional.empty());
    }

    @Override
    public void showAdvice(WaitAdvice advice, Instant now) {
        area.clear();
        err.println(advice.service() + "  note: " + advice.text());
        draw(Optional.empty());
    }

    @Override
    public void showMessage(String text, Instant now) {
        err.println(text);
    }

    @Override
    public void replaceView(String result) {
        area.clear();
        err.println(result);
    }

    private void draw(Optional<Duration> timeLeft) {
        // A character in the last column makes some terminals wrap.
        int usable = width.getAsInt() < 2 ? Integer.MAX_VALUE : width.getAsInt() - 1;
        view.ifPresent(current -> area.draw(
                render(current.lines(timeLeft, usable), FRAMES[frame]),
                render(current.finalLines(usable), UNFINISHED)));
    }

    private List<String> render(List<String> all, String spinner) {
        int columns = width.getAsInt();
        var lines = new ArrayList<String>();
        for (String line : all.subList(0, Math.min(all.size(), Limits.MAX_LIVE_LINES))) {
            lines.add(decorate(truncate(TerminalText.singleLine(line), columns), spinner));
        }
        if (all.size() > Limits.MAX_LIVE_LINES) {
            lines.add("   and " + (all.size() - Limits.MAX_LIVE_LINES) + " more services");
        }
        return lines;
    }

    private static String truncate(String line, int columns) {
        return columns < 2 ? line : TerminalText.shorten(line, columns - 1);
    }

    private String decorate(String line, String spinner) {
        for (ServiceView.Mark mark : ServiceView.Mark.values()) {
            String start = " " + mark.symbol() + " ";
            if (line.startsWith(start)) {
                String symbol = mark == ServiceView.Mark.MOVING ? spinner : mark.symbol();
                return " " + (color ? "\u001b[" + colorCode(mark) + "m" + symbol + "\u001b[0m" : symbol) + " "
                        + line.substring(start.length());
            }
        }
        return line;
    }

    private static String colorCode(ServiceView.Mark mark) {
        return switch (mark) {
            case DONE -> "32";
            case MOVING -> "36";
            case WAITING -> "33";
            case UNCHANGED -> "2";
            case FAILED -> "31";
        };
    }

    @Override
    public Duration interval() {
        return Limits.FRAME_INTERVAL;
    }

    @Override
    public void end() {
        area.end();
    }
}
