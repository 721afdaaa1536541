package io.stackctl.problem;

/** What an operator can do about a problem. */
public record Remedy(String text) {
    public static final Remedy NONE = of("");

    public static Remedy of(String text) {
        return new Remedy(text);
    }

    /** The text {@code introduction}, followed by {@code stackctl} with the arguments. */
    public static Remedy run(String introduction, String... arguments) {
        return NONE.thenRun(introduction, arguments);
    }

    /** The advice for a service about whose problem nothing more specific is known. */
    public static Remedy inspection(String service) {
        return run("find the cause with", "service", "ps", "--no-trunc", service);
    }

    /** Appends another command, as in {@link #run}. */
    public Remedy thenRun(String introduction, String... arguments) {
        String command = ("stackctl " + String.join(" ", arguments)).strip();
        return new Remedy(text + introduction + " " + command);
    }
}
