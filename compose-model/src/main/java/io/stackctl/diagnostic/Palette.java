package io.stackctl.diagnostic;

/** Terminal colors. The text is the same in every palette, so no information is lost without color. */
public enum Palette {
    PLAIN,
    ANSI;

    String error(String text) {
        return paint("1;31", text);
    }

    String warning(String text) {
        return paint("1;33", text);
    }

    String note(String text) {
        return paint("1;36", text);
    }

    String strong(String text) {
        return paint("1", text);
    }

    String gutter(String text) {
        return paint("34", text);
    }

    private String paint(String code, String text) {
        return switch (this) {
            case PLAIN -> text;
            case ANSI -> "\u001b[" + code + "m" + text + "\u001b[0m";
        };
    }
}
