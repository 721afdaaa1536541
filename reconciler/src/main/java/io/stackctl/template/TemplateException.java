package io.stackctl.template;

import java.io.Serial;

/**
 * An error in a user's template: it does not parse, or it references something that does not exist. The message may
 * quote the template's actions, but never a value, which may be secret.
 */
public final class TemplateException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final int line;
    private final boolean parsing;

    private TemplateException(String message, String reason, int line, boolean parsing) {
        super(message);
        this.reason = reason;
        this.line = line;
        this.parsing = parsing;
    }

    static TemplateException parsing(int line, String message) {
        return new TemplateException(
                "template parsing error: template: :" + line + ": " + message, message, line, true);
    }

    /** Creates an execution error. Custom template functions can also use it. */
    public static TemplateException executing(String message) {
        return new TemplateException("template: " + message, message, 0, false);
    }

    TemplateException atLine(int lineNumber) {
        return line > 0
                ? this
                : new TemplateException("template: :" + lineNumber + ": " + reason, reason, lineNumber, false);
    }

    /** The error message without the location. */
    public String reason() {
        return reason;
    }

    /**
     * The error message for a template that is itself a secret. A parse error is reported without details, because they
     * could quote the secret.
     */
    public String reasonOfSecret() {
        return parsing ? "invalid template syntax" : reason;
    }

    /** The line number, counted from 1; 0 if unknown. */
    public int line() {
        return line;
    }
}
