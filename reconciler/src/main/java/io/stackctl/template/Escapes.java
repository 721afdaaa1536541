package io.stackctl.template;

import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Go's escaping functions: {@code html js urlquery}. */
final class Escapes {
    private Escapes() {}

    static void addTo(Map<String, TemplateFunction> functions) {
        functions.put("html", arguments -> escapeEach(arguments, Escapes::html));
        functions.put("js", arguments -> escapeEach(arguments, Escapes::js));
        functions.put("urlquery", arguments -> Value.of(query(text(arguments))));
    }

    private static String text(List<Value> arguments) {
        return String.join("", arguments.stream().map(Value::text).toList());
    }

    private static Value escapeEach(List<Value> arguments, IntFunction<String> escape) {
        var out = new StringBuilder();
        text(arguments).codePoints().forEach(codePoint -> out.append(escape.apply(codePoint)));
        return Value.of(out.toString());
    }

    private static String html(int codePoint) {
        return switch (codePoint) {
            case 0 -> "\uFFFD";
            case '"' -> "&#34;";
            case '\'' -> "&#39;";
            case '&' -> "&amp;";
            case '<' -> "&lt;";
            case '>' -> "&gt;";
            default -> Character.toString(codePoint);
        };
    }

    private static String js(int codePoint) {
        return switch (codePoint) {
            case '\\' -> "\\\\";
            case '\'' -> "\\'";
            case '"' -> "\\\"";
            case '<', '>', '&', '=' -> String.format("\\u%04X", codePoint);
            default -> codePoint < ' ' ? String.format("\\u%04X", codePoint) : Character.toString(codePoint);
        };
    }

    private static String query(String text) {
        var out = new StringBuilder();
        for (int octet : Utf8.bytes(text)) {
            char c = (char) octet;
            boolean plain = (c < 0x80 && Character.isLetterOrDigit(c)) || "-_.~".indexOf(c) >= 0;
            out.append(plain ? String.valueOf(c) : c == ' ' ? "+" : String.format("%%%02X", (int) c));
        }
        return out.toString();
    }
}
