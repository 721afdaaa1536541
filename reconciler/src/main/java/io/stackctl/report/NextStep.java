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

    public String text() {
        return purpose.isEmpty() ? command : purpose + ": " + command;
    }
}
