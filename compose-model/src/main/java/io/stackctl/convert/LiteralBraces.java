package io.stackctl.convert;

import java.util.regex.Pattern;

/** Protects the values of a Compose project from the template expansion on the nodes, which Compose does not have. */
final class LiteralBraces {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\.(Node|Service|Task)\\.[A-Z]");

    private LiteralBraces() {}

    /** Returns a template that expands to the text. A text with task placeholders is meant as a template, and is kept. */
    static String escape(String text) {
        return !text.contains("{{") || PLACEHOLDER.matcher(text).find() ? text : text.replace("{{", "{{\"{{\"}}");
    }
}
