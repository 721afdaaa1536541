package io.stackctl.template;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Go's {@code printf}, limited to these verbs: {@code %s %v %q %d %x %t %f %c %%}. */
final class Printf {
    static final int MAX_WIDTH = 10_000;

    private static final Pattern VERB = Pattern.compile("%([-+ 0#]*)(\\d{1,5})?(?:\\.(\\d{0,5}))?([a-zA-Z%])");

    private Printf() {}

    static String format(String format, List<Value> arguments) {
        var out = new StringBuilder();
        Matcher matcher = VERB.matcher(format);
        int from = 0;
        int used = 0;
        while (matcher.find()) {
            out.append(format, from, matcher.start());
            from = matcher.end();
            char verb = matcher.group(4).charAt(0);
            if (verb == '%') {
                out.append('%');
            } else if (used == arguments.size()) {
                out.append("%!").append(verb).append("(MISSING)");
            } else {
                out.append(padded(verb(verb, matcher.group(3), arguments.get(used)), matcher));
                used++;
            }
            Functions.checkLength("printf", out.length());
        }
        out.append(format.substring(from));
        if (used < arguments.size()) {
            out.append("%!(EXTRA ").append(arguments.get(used).text()).append(')');
        }
        return out.toString();
    }

    private static String verb(char verb, String precision, Value value) {
        return switch (verb) {
            case 's', 'v' -> truncate(value.text(), precision);
            case 'q' -> GoStrings.quote(value.text());
            case 'd' -> value instanceof Value.IntegerValue ? value.text() : badVerb(verb, value);
            case 't' -> value instanceof Value.Flag ? value.text() : badVerb(verb, value);
            case 'x' ->
                value instanceof Value.IntegerValue(var number) ? Long.toHexString(number) : badVerb(verb, value);
            case 'c' -> value instanceof Value.IntegerValue(var number) ? character(number) : badVerb(verb, value);
            case 'f' -> decimal(precision, value);
            default -> badVerb(verb, value);
        };
    }

    /** As in Go, a number that is not a Unicode scalar value prints the replacement character. */
    private static String character(long number) {
        boolean surrogate = number >= Character.MIN_SURROGATE && number <= Character.MAX_SURROGATE;
        return number < 0 || number > Character.MAX_CODE_POINT || surrogate
                ? "\uFFFD"
                : Character.toString((int) number);
    }

    private static String truncate(String text, String precision) {
        return precision == null ? text : text.substring(0, Math.min(text.length(), digits(precision)));
    }

    private static String decimal(String precision, Value value) {
        return value instanceof Value.Decimal(var number)
                ? String.format(Locale.ROOT, "%." + (precision == null ? 6 : digits(precision)) + "f", number)
                : badVerb('f', value);
    }

    private static int digits(String text) {
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }

    private static String badVerb(char verb, Value value) {
        return "%!" + verb + "(" + value.text() + ")";
    }

    private static String padded(String text, Matcher matcher) {
        int width = matcher.group(2) == null ? 0 : Math.min(MAX_WIDTH, Integer.parseInt(matcher.group(2)));
        int missing = Math.max(0, width - text.codePointCount(0, text.length()));
        String flags = matcher.group(1);
        if (flags.contains("-")) {
            return text + " ".repeat(missing);
        }
        return (flags.contains("0") ? "0" : " ").repeat(missing) + text;
    }
}
