package io.stackctl.compose;

import io.stackctl.compose.Template.Interpolated;
import io.stackctl.compose.Template.Malformed;
import io.stackctl.compose.Template.Missing;
import io.stackctl.compose.Template.Result;
import io.stackctl.compose.Template.SuspiciousForm;
import io.stackctl.compose.Template.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Interpolates variables in a {@code .env} value, strictly by the rules of {@code docker compose}. {@code docker stack}
 * does not read these files, so the quirks that {@link Template} preserves do not apply: an unbraced variable ends with
 * its name, and an operand may contain variables.
 */
final class DotEnvVariables {
    private static final String OPERATORS = "-?+";

    private final Function<String, Optional<String>> variables;
    private final List<Use> unset = new ArrayList<>();

    private DotEnvVariables(Function<String, Optional<String>> variables) {
        this.variables = variables;
    }

    /** Returns the interpolated text and the unset variables that have no default. */
    static Result interpolate(String text, Function<String, Optional<String>> variables) {
        return Template.hasVariables(text)
                ? new DotEnvVariables(variables).interpolate(text, Braces.of(text), 0)
                : new Interpolated(text, List.of(), List.of());
    }

    private Result interpolate(String text, Braces braces, int depth) {
        StringBuilder out = new StringBuilder();
        int from = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', from)) {
            out.append(text, from, dollar);
            if (text.startsWith("$", dollar + 1)) {
                out.append('$');
                from = dollar + 2;
                continue;
            }
            boolean braced = text.startsWith("{", dollar + 1);
            int start = braced ? dollar + 2 : dollar + 1;
            int nameEnd = VariableName.end(text, start);
            if (!braced && nameEnd == start) {
                out.append('$');
                from = start;
                continue;
            }
            int end = braced ? braces.closing(dollar + 1) : nameEnd;
            if (nameEnd == start || end < nameEnd || depth > Limits.MAX_VARIABLE_DEPTH) {
                return new Malformed(dollar);
            }
            from = braced ? end + 1 : end;
            String name = text.substring(start, nameEnd);
            Result value =
                    end == nameEnd ? plain(name, dollar, from) : withOperator(text, name, nameEnd, end, braces, depth);
            if (!(value instanceof Interpolated replaced)) {
                return value;
            }
            out.append(replaced.text());
        }
        out.append(text, from, text.length());
        return new Interpolated(out.toString(), List.copyOf(unset), List.of());
    }

    private Result plain(String name, int start, int end) {
        Optional<String> value = variables.apply(name);
        if (value.isEmpty()) {
            unset.add(new Use(name, false, false, SuspiciousForm.NONE, start, end - start));
        }
        return new Interpolated(value.orElse(""), List.of(), List.of());
    }

    private Result withOperator(String text, String name, int nameEnd, int end, Braces braces, int depth) {
        boolean emptyIsUnset = text.charAt(nameEnd) == ':';
        int operatorIndex = emptyIsUnset ? nameEnd + 1 : nameEnd;
        char operator = text.charAt(operatorIndex);
        if (OPERATORS.indexOf(operator) < 0) {
            return new Malformed(nameEnd);
        }
        Optional<String> value = variables.apply(name).filter(found -> !emptyIsUnset || !found.isEmpty());
        if (value.isPresent() != (operator == '+')) {
            return new Interpolated(value.orElse(""), List.of(), List.of());
        }
        String operand = text.substring(operatorIndex + 1, end);
        Result result = interpolate(operand, braces.forSubstring(operatorIndex + 1, operand), depth + 1);
        return operator == '?' && result instanceof Interpolated(var message, var _, var _)
                ? new Missing(name, message, nameEnd, end - nameEnd)
                : result;
    }
}
