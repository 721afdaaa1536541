package io.stackctl.template;

/** Quotes and unquotes Go string literals. */
final class GoStrings {
    private static final int FIRST_PRINTABLE = 0x20;
    private static final int DELETE = 0x7f;

    private GoStrings() {}

    /** Unescapes the text between the quotes. */
    static String unquote(String inner, int line) {
        var text = new StringBuilder();
        int position = 0;
        while (position < inner.length()) {
            char c = inner.charAt(position++);
            if (c != '\\') {
                text.append(c);
                continue;
            }
            char escape = position < inner.length() ? inner.charAt(position++) : '\\';
            int digits = switch (escape) {
                case 'x' -> 2;
                case 'u' -> 4;
                case 'U' -> 8;
                default -> 0;
            };
            if (digits == 0) {
                text.append(unescapeSimple(escape, line));
            } else {
                text.appendCodePoint(parseCodePoint(inner, position, digits, line));
                position += digits;
            }
        }
        return text.toString();
    }

    private static char unescapeSimple(char escape, int line) {
        return switch (escape) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case '\\', '"', '\'' -> escape;
            default -> throw TemplateException.parsing(line, "invalid syntax: unknown escape \\" + escape);
        };
    }

    private static int parseCodePoint(String inner, int from, int digits, int line) {
        try {
            int code = Integer.parseInt(inner.substring(from, Math.min(inner.length(), from + digits)), 16);
            if (from + digits <= inner.length() && Character.isValidCodePoint(code)) {
                return code;
            }
        } catch (NumberFormatException invalid) {
            throw (TemplateException) TemplateException.parsing(line, "invalid syntax: bad escape")
                    .initCause(invalid);
        }
        throw TemplateException.parsing(line, "invalid syntax: bad escape");
    }

    /** As {@code %q} prints it. */
    static String quote(String text) {
        var quoted = new StringBuilder("\"");
        text.codePoints().forEach(code -> {
            switch (code) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                case '\r' -> quoted.append("\\r");
                default -> {
                    if (code < FIRST_PRINTABLE || code == DELETE) {
                        quoted.append(String.format("\\x%02x", code));
                    } else {
                        quoted.appendCodePoint(code);
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }
}
