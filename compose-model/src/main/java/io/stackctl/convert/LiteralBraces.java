package io.stackctl.convert;

import java.util.regex.Pattern;

/**
 * Escapes double braces in a Compose project's environment values. Nodes expand these values as Go templates, whereas
 * docker compose passes them literally.
 */
final class LiteralBraces {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\.(Node|Service|Task)\\.[A-Z]");

    private LiteralBraces() {}

    /**
     * Returns a template that expands to the text. Text with a placeholder such as {@code .Task.Slot} is meant as a
     * template, and is returned unchanged.
     */
    static String escape(String text) {
        return !text.contains("{{") || PLACEHOLDER.matcher(text).find() ? text : text.replace("{{", "{{\"{{\"}}");
    }
}
