package io.stackctl.template;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Go's escaping functions: {@code html js urlquery}. */
final class Escapes {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Escapes() {}

    static void addTo(Map<String, TemplateFunction> functions) {
        functions.put("html", arguments -> escapeEach("html", text(arguments).codePoints(), Escapes::html));
        functions.put("js", arguments -> escapeEach("js", text(arguments).codePoints(), Escapes::js));
        functions.put("urlquery", arguments -> escapeEach("urlquery", Utf8.bytes(text(arguments)), Escapes::query));
    }

    private static String text(List<Value> arguments) {
        return String.join("", arguments.stream().map(Value::text).toList());
    }

    private static Value escapeEach(String function, IntStream units, IntFunction<String> escape) {
        var out = new StringBuilder();
        units.forEach(unit -> {
            out.append(escape.apply(unit));
            Functions.checkLength(function, out.length());
        });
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
            case '<', '>', '&', '=' -> "\\u" + HEX.toHexDigits((char) codePoint);
            default -> codePoint < ' ' ? "\\u" + HEX.toHexDigits((char) codePoint) : Character.toString(codePoint);
        };
    }

    private static String query(int octet) {
        boolean plain = (octet < 0x80 && Character.isLetterOrDigit(octet)) || "-_.~".indexOf(octet) >= 0;
        return plain ? Character.toString(octet) : octet == ' ' ? "+" : "%" + HEX.toHexDigits((byte) octet);
    }
}
