package io.stackctl.diagnostic;

/** Whether a diagnostic stops the command. */
public enum Severity {
    ERROR("error"),
    WARNING("warning"),
    NOTE("note");

    private final String word;

    Severity(String word) {
        this.word = word;
    }

    /** The name that is displayed, such as {@code error}. */
    public String word() {
        return word;
    }
}
