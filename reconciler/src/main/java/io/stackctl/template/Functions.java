package io.stackctl.template;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The functions that templates can call: Go's built-in functions and Docker's additions. The evaluator short-circuits
 * {@code and} and {@code or}.
 */
final class Functions {
    static final Map<String, TemplateFunction> BUILTINS = builtins();
    static final Map<String, TemplateFunction> ROW_FUNCTIONS = rowFunctions();
    static final Map<String, TemplateFunction> HEADER_FUNCTIONS = headerFunctions();

    private static final int MAX_LENGTH = 16 << 20;

    private Functions() {}

    /** The functions available to every template. */
    private static Map<String, TemplateFunction> builtins() {
        var functions = new LinkedHashMap<String, TemplateFunction>();
        functions.put("and", arguments -> arguments.getLast());
        functions.put("or", arguments -> arguments.getLast());
        functions.put("not", arguments -> Value.of(!arguments.getFirst().truth()));
        functions.put("len", arguments -> length(singleArgument("len", arguments)));
        functions.put("index", Functions::index);
        functions.put("slice", Functions::slice);
        functions.put("print", arguments -> Value.of(print(arguments)));
        functions.put(
                "println",
                arguments -> Value.of(
                        String.join(" ", arguments.stream().map(Value::text).toList()) + "\n"));
        functions.put(
                "printf",
                arguments -> Value.of(
                        Printf.format(text("printf", arguments.getFirst()), arguments.subList(1, arguments.size()))));
        Comparisons.addTo(functions);
        Escapes.addTo(functions);
        return Collections.unmodifiableMap(functions);
    }

    private static Map<String, TemplateFunction> rowFunctions() {
        var functions = new LinkedHashMap<>(BUILTINS);
        functions.put("json", arguments -> Value.of(Json.compact(singleArgument("json", arguments))));
        functions.put("split", Functions::split);
        functions.put("join", Functions::join);
        functions.put(
                "lower",
                arguments -> Value.of(
                        text("lower", singleArgument("lower", arguments)).toLowerCase(Locale.ROOT)));
        functions.put(
                "upper",
                arguments -> Value.of(
                        text("upper", singleArgument("upper", arguments)).toUpperCase(Locale.ROOT)));
        functions.put("title", arguments -> Value.of(title(text("title", singleArgument("title", arguments)))));
        functions.put("pad", Functions::pad);
        functions.put("truncate", Functions::truncate);
        return Collections.unmodifiableMap(functions);
    }

    /**
     * The functions for table headers. Headers are rendered with the row template, so the functions that would change
     * their text return it unchanged.
     */
    private static Map<String, TemplateFunction> headerFunctions() {
        var functions = new LinkedHashMap<>(ROW_FUNCTIONS);
        for (String name : List.of("json", "title", "lower", "upper", "truncate")) {
            functions.put(name, List::getFirst);
        }
        return Collections.unmodifiableMap(functions);
    }

    private static Value length(Value value) {
        return switch (value) {
            case Value.Text(var text) -> Value.of(Utf8.length(text));
            case Value.Items(var items) -> Value.of(items.size());
            case Value.Dictionary(var entries) -> Value.of(entries.size());
            case Value.Struct _,
                    Value.IntegerValue _,
                    Value.Decimal _,
                    Value.Flag _,
                    Value.Method _,
                    Value.Absent _,
                    Value.Nothing _ -> throw callError("len", "len of type " + value.kind());
        };
    }

    private static Value index(List<Value> arguments) {
        Value current = arguments.getFirst();
        for (Value key : arguments.subList(1, arguments.size())) {
            current = switch (current) {
                case Value.Items(var items) -> items.get(position("index", key, items.size() - 1));
                case Value.Dictionary(var entries) -> entries.getOrDefault(text("index", key), Value.of(""));
                case Value.Text _,
                        Value.IntegerValue _,
                        Value.Decimal _,
                        Value.Flag _,
                        Value.Struct _,
                        Value.Method _,
                        Value.Absent _,
                        Value.Nothing _ -> throw callError("index", "can't index item of this type");
            };
        }
        return current;
    }

    private static Value slice(List<Value> arguments) {
        Value value = arguments.getFirst();
        int size = value instanceof Value.Items(var items)
                ? items.size()
                : text("slice", value).length();
        int from = arguments.size() > 1 ? position("slice", arguments.get(1), size) : 0;
        int to = arguments.size() > 2 ? position("slice", arguments.get(2), size) : size;
        if (from > to) {
            throw callError("slice", "invalid slice index: " + from + " > " + to);
        }
        return value instanceof Value.Items(var items)
                ? new Value.Items(items.subList(from, to))
                : Value.of(text("slice", value).substring(from, to));
    }

    private static int position(String function, Value value, int last) {
        if (value instanceof Value.IntegerValue(var number) && number >= 0 && number <= last) {
            return (int) number;
        }
        throw callError(
                function,
                value instanceof Value.IntegerValue(var number)
                        ? "index out of range: " + number
                        : "cannot index with type " + value.kind());
    }

    /** As in Go, a space is added between two operands only if neither is a string. */
    private static String print(List<Value> arguments) {
        var text = new StringBuilder();
        for (int i = 0; i < arguments.size(); i++) {
            boolean eitherIsString =
                    i > 0 && (arguments.get(i) instanceof Value.Text || arguments.get(i - 1) instanceof Value.Text);
            text.append(i > 0 && !eitherIsString ? " " : "")
                    .append(arguments.get(i).text());
        }
        return text.toString();
    }

    private static Value split(List<Value> arguments) {
        String text = text("split", twoArguments("split", arguments).getFirst());
        String separator = text("split", arguments.get(1));
        var parts = new ArrayList<String>();
        if (separator.isEmpty()) {
            text.codePoints().forEach(code -> parts.add(Character.toString(code)));
            return Value.of(parts);
        }
        int from = 0;
        for (int index = text.indexOf(separator); index >= 0; index = text.indexOf(separator, from)) {
            parts.add(text.substring(from, index));
            from = index + separator.length();
        }
        parts.add(text.substring(from));
        return Value.of(parts);
    }

    private static Value join(List<Value> arguments) {
        if (twoArguments("join", arguments).getFirst() instanceof Value.Items(var items)) {
            var separator = text("join", arguments.get(1));
            checkLength("join", (long) separator.length() * (items.size() - 1));
            return Value.of(
                    String.join(separator, items.stream().map(Value::text).toList()));
        }
        throw callError("join", "expected a list");
    }

    private static String title(String text) {
        return text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static Value pad(List<Value> arguments) {
        if (arguments.size() != 3) {
            throw callError("pad", "wrong number of args for pad: want 3 got " + arguments.size());
        }
        String text = text("pad", arguments.getFirst());
        return Value.of(
                text.isEmpty()
                        ? text
                        : " ".repeat(count("pad", arguments.get(1)))
                                + text
                                + " ".repeat(count("pad", arguments.get(2))));
    }

    private static Value truncate(List<Value> arguments) {
        String text = text("truncate", twoArguments("truncate", arguments).getFirst());
        return Value.of(text.substring(0, Math.min(text.length(), count("truncate", arguments.get(1)))));
    }

    private static int count(String function, Value value) {
        if (value instanceof Value.IntegerValue(var number) && number >= 0 && number <= Printf.MAX_WIDTH) {
            return (int) number;
        }
        throw callError(function, "expected a small number, got type " + value.kind());
    }

    static Value singleArgument(String function, List<Value> arguments) {
        if (arguments.size() != 1) {
            throw callError(function, "wrong number of args for " + function + ": want 1 got " + arguments.size());
        }
        return arguments.getFirst();
    }

    private static List<Value> twoArguments(String function, List<Value> arguments) {
        if (arguments.size() != 2) {
            throw callError(function, "wrong number of args for " + function + ": want 2 got " + arguments.size());
        }
        return arguments;
    }

    private static String text(String function, Value value) {
        if (value instanceof Value.Text(var text)) {
            return text;
        }
        throw callError(function, "wrong type for value; expected string; got " + value.kind());
    }

    /** For functions whose result can be much longer than their arguments. The budget is charged only afterward. */
    static void checkLength(String function, long length) {
        if (length > MAX_LENGTH) {
            throw callError(function, "the output is too long");
        }
    }

    static TemplateException callError(String function, String message) {
        return TemplateException.executing("error calling " + function + ": " + message);
    }
}
