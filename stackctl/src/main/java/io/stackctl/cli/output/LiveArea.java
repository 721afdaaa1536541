package io.stackctl.cli.output;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The last lines of a terminal, which are redrawn in place. Any text printed to the same stream, and the end of the process, first
 * replace them with their final form, so that no command can leave a spinner or a countdown on the screen.
 */
public final class LiveArea {
    /** Also the lock, because {@code println} already holds it when it ends the area. */
    private final PrintStream stream;

    private final BooleanSupplier exiting;
    private List<String> finalLines = List.of();
    private int drawnLines;
    private boolean endsAtExit;

    LiveArea(PrintStream stream, BooleanSupplier exiting) {
        this.stream = stream;
        this.exiting = exiting;
    }

    public LiveArea(PrintStream stream) {
        this(stream, LiveArea::isProcessExiting);
    }

    /** A stream that ends its area before it prints text. */
    public interface Owner {
        LiveArea liveArea();
    }

    /** Returns the stream's own area, or else a new one that printing does not end. */
    public static LiveArea of(PrintStream stream) {
        return stream instanceof Owner owner ? owner.liveArea() : new LiveArea(stream);
    }

    /** Asks the JVM, because a flag set by our shutdown hook could come after the message of another hook. */
    private static boolean isProcessExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    /** Shows {@code lines} now, and {@code whenEnded} in their place if this is the last frame. Neither is escaped. */
    public void draw(List<String> lines, List<String> whenEnded) {
        synchronized (stream) {
            // The command's thread keeps running after Ctrl-C, and must not draw below the last message.
            if (exiting.getAsBoolean()) {
                return;
            }
            if (!endsAtExit) {
                endsAtExit = true;
                Runtime.getRuntime().addShutdownHook(new Thread(this::end, "stackctl-last-frame"));
            }
            replace(lines);
            drawnLines = lines.size();
            finalLines = whenEnded;
        }
    }

    /** Leaves the final form of the last frame on the screen. A later frame is drawn below it. */
    public void end() {
        synchronized (stream) {
            if (drawnLines > 0) {
                replace(finalLines);
                drawnLines = 0;
            }
        }
    }

    /** Removes the last frame from the screen. */
    public void clear() {
        synchronized (stream) {
            finalLines = List.of();
            end();
        }
    }

    /** Writes bytes, because the stream's print methods would escape the cursor and color sequences. */
    private void replace(List<String> lines) {
        String erase = drawnLines == 0 ? "" : "\u001b[" + drawnLines + "A\r\u001b[J";
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        stream.writeBytes((erase + text).getBytes(StandardCharsets.UTF_8));
        stream.flush();
    }
}
