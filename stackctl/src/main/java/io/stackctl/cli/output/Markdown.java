package io.stackctl.cli.output;

import io.stackctl.template.TerminalText;
import java.util.List;

/** Builds Markdown that untrusted text cannot break out of. */
public final class Markdown {
    private static final int MIN_FENCE_LENGTH = 3;

    private Markdown() {}

    /** A code block whose fence is longer than any run of backticks inside it. */
    public static String codeBlock(String language, List<String> lines) {
        var body =
                String.join("\n", lines.stream().map(TerminalText::singleLine).toList());
        int length = MIN_FENCE_LENGTH;
        int run = 0;
        for (int i = 0; i < body.length(); i++) {
            run = body.charAt(i) == '`' ? run + 1 : 0;
            length = Math.max(length, run + 1);
        }
        var fence = "`".repeat(length);
        return fence + language + "\n" + body + "\n" + fence + "\n";
    }
}
