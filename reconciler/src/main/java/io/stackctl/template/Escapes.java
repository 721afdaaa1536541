package io.stackctl.template;

import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Go's escaping functions: {@code html js urlquery}. */
final class Escapes {
    private Escapes() {}

    static void addTo(Map<String, TemplateFunction> all) {
        all.put("html", arguments -> each(arguments, Escapes::html));
        all.put("js", arguments -> each(arguments, Escapes::js));
        all.put("urlquery", arguments -> Value.of(query(text(arguments))));
    }

    private static String text(List<Value> arguments) {
        return String.join("", arguments.stream().map(Value::text).toList());
    }

    private static Value each(List<Value> arguments, IntFunction<String> escape) {
        var out = new StringBuilder();
        text(arguments).codePoints().forEach(letter -> out.append(escape.apply(letter)));
        return Value.of(out.toString());
    }

    private static String html(int letter) {
        return switch (letter) {
            case 0 -> "\uFFFD";
            case '"' -> "&#34;";
            case '\'' -> "&#39;";
            case '&' -> "&amp;";
            case '<' -> "&lt;";
            case '>' -> "&gt;";
            default -> Character.toString(letter);
        };
    }

    private static String js(int letter) {
        return switch (letter) {
            case '\\' -> "\\\\";
            case '\'' -> "\\'";
            case '"' -> "\\\"";
            case '<', '>', '&', '=' -> String.format("\\u%04X", letter);
            default -> letter < ' ' ? String.format("\\u%04X", letter) : Character.toString(letter);
        };
    }

    private static String query(String text) {
        var out = new StringBuilder();
        for (int part : Utf8.bytes(text)) {
            char letter = (char) part;
            boolean plain = (letter < 0x80 && Character.isLetterOrDigit(letter)) || "-_.~".indexOf(letter) >= 0;
            out.append(plain ? String.valueOf(letter) : letter == ' ' ? "+" : String.format("%%%02X", (int) letter));
        }
        return out.toString();
    }
}
