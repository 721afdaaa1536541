package io.stackctl.cli.framework;

import io.stackctl.cli.output.LiveArea;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The one place where the CLI escapes its output, so that no command can forget to. Text ({@code print}, {@code println}, {@code
 * printf}) is escaped. Bytes ({@code write}) pass unchanged: they carry archives, container streams and the CLI's own control sequences.
 */
final class EscapingPrintStream extends PrintStream implements LiveArea.Owner {
    private final UnaryOperator<String> escape;
    private final LiveArea liveArea = new LiveArea(this);

    EscapingPrintStream(PrintStream target, UnaryOperator<String> escape) {
        super(target, false, StandardCharsets.UTF_8);
        this.escape = escape;
    }

    /**
     * In a subclass of {@code PrintStream}, {@code println}, {@code append} and {@code printf} all call this method, so
     * their text is escaped too.
     */
    @Override
    public void print(@Nullable String text) {
        liveArea.end();
        super.print(escape.apply(String.valueOf(text)));
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }

    @Override
    public LiveArea liveArea() {
        return liveArea;
    }
}
