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
 * A braced variable that {@code docker stack} does not support: <code>${NAME:+alternative}</code> and
 * <code>${NAME+alternative}</code>, which yield the alternative when the variable is set, and any operator followed by
 * variables, as in <code>${NAME:-${OTHER}}</code>. The first operator applies, and braces are matched by nesting.
 *
 * @param at the index of the dollar sign; {@code end} is the index after the closing brace
 * @param operandAt the index of the text after the operator
 */
record NestedVariable(String name, String operator, String operand, int at, int operandAt, int end) {
    private static final String OPERATORS = "-?+";

    /**
     * Parses the variable at this index, or returns empty if it is malformed or is a form that {@code docker stack}
     * supports.
     */
    static Optional<NestedVariable> parseAt(String text, int at, Braces braces) {
        int operatorAt = VariableName.end(text, at + 2);
        boolean named = text.startsWith("{", at + 1) && operatorAt > at + 2;
        int signAt = text.startsWith(":", operatorAt) ? operatorAt + 1 : operatorAt;
        if (!named || signAt >= text.length() || OPERATORS.indexOf(text.charAt(signAt)) < 0) {
            return Optional.empty();
        }
        int end = braces.closing(at + 1);
        if (end < 0) {
            return Optional.empty();
        }
        String operand = text.substring(signAt + 1, end);
        String operator = text.substring(operatorAt, signAt + 1);
        int dollar = operand.indexOf('$');
        boolean dockerSupports = !operator.endsWith("+") && (dollar < 0 || dollar == operand.length() - 1);
        return dockerSupports
                ? Optional.empty()
                : Optional.of(new NestedVariable(
                        text.substring(at + 2, operatorAt), operator, operand, at, signAt + 1, end + 1));
    }

    /** @param braces the brace matches of the text that contains the variable */
    Result replace(Function<String, Optional<String>> variables, ComposeDialect dialect, Braces braces, int depth) {
        Optional<String> value = variables.apply(name);
        boolean isSet = operator.startsWith(":") ? !value.orElse("").isEmpty() : value.isPresent();
        boolean takesOperand = operator.endsWith("+") == isSet;
        if (!takesOperand) {
            return new Interpolated(operator.endsWith("+") ? "" : value.orElse(""), List.of(use(value)), List.of());
        }
        return switch (Template.interpolate(
                operand, variables, dialect, braces.forSubstring(operandAt, operand), depth + 1)) {
            case Malformed(int inner) -> new Malformed(operandAt + inner);
            case Missing(var missing, var message, int inner, int length) ->
                new Missing(missing, message, operandAt + inner, length);
            case Interpolated replaced when operator.endsWith("?") -> new Missing(name, replaced.text(), at, end - at);
            case Interpolated(var text, var inner, var dropped) -> {
                List<Use> uses = new ArrayList<>();
                uses.add(use(value));
                inner.forEach(use -> uses.add(new Use(
                        use.name(),
                        use.isSet(),
                        use.hasDefault(),
                        use.suspiciousForm(),
                        operandAt + use.at(),
                        use.length())));
                List<Integer> offsets =
                        dropped.stream().map(offset -> operandAt + offset).toList();
                yield new Interpolated(text, uses, offsets);
            }
        };
    }

    private Use use(Optional<String> value) {
        SuspiciousForm suspiciousForm = operator.endsWith("+") ? SuspiciousForm.NONE : SuspiciousForm.NESTED;
        return new Use(name, value.isPresent(), true, suspiciousForm, at, end - at);
    }
}
