package io.stackctl.template;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Go's {@code eq ne lt le gt ge}. */
final class Comparisons {
    private Comparisons() {}

    static void addTo(Map<String, TemplateFunction> functions) {
        functions.put("eq", arguments -> {
            Value first = checkArity("eq", arguments, Integer.MAX_VALUE).getFirst();
            return Value.of(arguments.stream().skip(1).anyMatch(other -> equal("eq", first, other)));
        });
        functions.put(
                "ne",
                arguments ->
                        Value.of(!equal("ne", checkArity("ne", arguments, 2).getFirst(), arguments.get(1))));
        addOrdering(functions, "lt", sign -> sign < 0);
        addOrdering(functions, "le", sign -> sign <= 0);
        addOrdering(functions, "gt", sign -> sign > 0);
        addOrdering(functions, "ge", sign -> sign >= 0);
    }

    private static void addOrdering(Map<String, TemplateFunction> functions, String name, IntPredicate accepts) {
        functions.put(
                name,
                arguments -> Value.of(accepts.test(
                        compare(name, checkArity(name, arguments, 2).getFirst(), arguments.get(1)))));
    }

    private static List<Value> checkArity(String name, List<Value> arguments, int maxArguments) {
        if (arguments.size() < 2 || arguments.size() > maxArguments) {
            throw Functions.callError(name, "missing argument for comparison");
        }
        return arguments;
    }

    private static boolean equal(String name, Value a, Value b) {
        if (a instanceof Value.Nothing || b instanceof Value.Nothing) {
            return a.equals(b);
        }
        if (a instanceof Value.Flag && b instanceof Value.Flag) {
            return a.equals(b);
        }
        return compare(name, a, b) == 0;
    }

    private static int compare(String name, Value a, Value b) {
        if (a instanceof Value.Text(var left) && b instanceof Value.Text(var right)) {
            return left.compareTo(right);
        }
        if (a instanceof Value.IntegerValue(var left) && b instanceof Value.IntegerValue(var right)) {
            return Long.compare(left, right);
        }
        if (a instanceof Value.Decimal(var left) && b instanceof Value.Decimal(var right)) {
            return Double.compare(left, right);
        }
        throw Functions.callError(name, "incompatible types for comparison");
    }
}
