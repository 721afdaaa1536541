package io.stackctl.problem;

import java.util.ArrayList;
import java.util.List;

/**
 * What an operator can do about a problem.
 *
 * @param commands the complete command lines that {@code text} recommends, in order
 */
public record Remedy(String text, List<String> commands) {
    public static final Remedy NONE = of("");

    public Remedy {
        commands = List.copyOf(commands);
    }

    public static Remedy of(String text) {
        return new Remedy(text, List.of());
    }

    /** The text {@code introduction}, followed by {@code stackctl} with the arguments. */
    public static Remedy run(String introduction, String... arguments) {
        return NONE.thenRun(introduction, arguments);
    }

    /** Appends another command, as in {@link #run}. */
    public Remedy thenRun(String introduction, String... arguments) {
        String command = ("stackctl " + String.join(" ", arguments)).strip();
        var all = new ArrayList<>(commands);
        all.add(command);
        return new Remedy(text + introduction + " " + command, all);
    }
}
