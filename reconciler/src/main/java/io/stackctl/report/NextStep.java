package io.stackctl.report;

/**
 * A command that the reader of a report may run next.
 *
 * @param purpose the words before the command, such as {@code Roll back with}; empty if the command only shows something
 */
public record NextStep(String purpose, String command) {
    static NextStep inspect(String command) {
        return new NextStep("", command);
    }

    /** The same step as an alternative to waiting, for a release in which nothing has failed. */
    NextStep insteadOfWaiting() {
        return new NextStep(
                "If you prefer not to wait, " + Character.toLowerCase(purpose.charAt(0)) + purpose.substring(1),
                command);
    }

    public String text() {
        return purpose.isEmpty() ? command : purpose + ": " + command;
    }
}
