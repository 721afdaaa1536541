package io.stackctl.compose;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Interpolates variables in one string: {@code $NAME}, {@code ${NAME}}, {@code ${NAME:-default}}, {@code
 * ${NAME-default}}, {@code ${NAME:?message}}, {@code ${NAME?message}}, and {@code $$} for a dollar sign.
 *
 * <p>Except in {@link ComposeDialect#PROJECT}, an operator works without braces, and then consumes everything up to the next
 * <code>}</code> or the end of the string. {@link ComposeDialect#DOCKER_STACK} also matches operators by precedence, not
 * position: {@code :-}, then {@code -}, then {@code :?}, then {@code ?}. There, <code>${A:?no-value}</code> has a
 * default.
 *
 * <p>{@link ComposeDialect#STACKCTL} also supports forms that Docker does not; see {@link NestedVariable}.
 */
final class Template {
    private Template() {}

    sealed interface Result {}

    /**
     * The interpolated string.
     *
     * @param uses the references that need a warning: those with a {@link SuspiciousForm}, and the first reference to
     *     each unset variable
     * @param droppedDollars the indexes of stray dollar signs that precede a variable, which only {@link
     *     ComposeDialect#DOCKER_STACK} drops
     */
    record Interpolated(String text, List<Use> uses, List<Integer> droppedDollars) implements Result {}

    /** A dollar sign, at this index, that starts neither a variable nor an escape. */
    record Malformed(int at) implements Result {}

    /** A required variable that is not set. */
    record Missing(String name, String message, int at, int length) implements Result {}

    /**
     * A reference to a variable.
     *
     * @param isSet whether the variable had a value
     * @param hasDefault whether the reference provides a default
     * @param suspiciousForm the syntax quirk to warn about
     */
    record Use(String name, boolean isSet, boolean hasDefault, SuspiciousForm suspiciousForm, int at, int length) {
        /** Returns whether the variable is unset and has no default. */
        boolean isUnsetWithoutDefault() {
            return !isSet && !hasDefault;
        }
    }

    /** Ways to write a variable that are worth a warning. */
    enum SuspiciousForm {
        NONE,
        /** {@code :-} or {@code :?} is used without braces. */
        BARE_OPERATOR,
        /** {@code -} or {@code ?} follows a name without braces, as in {@code $HOST-api}, and is taken for an operator. */
        TEXT_AS_OPERATOR,
        /** The operator that takes effect is not the first one. */
        MISREAD_OPERATOR,
        /** Variables follow the operator; Docker treats them as literal text. */
        NESTED
    }

    static boolean hasVariables(String text) {
        return text.indexOf('$') >= 0;
    }

    static Result interpolate(String text, Function<String, Optional<String>> variables, ComposeDialect dialect) {
        return interpolate(text, variables, dialect, Braces.of(text), 0);
    }

    /** Returns the first missing variable and the missing variables after it, up to a limit. */
    static List<Missing> allMissing(
            Missing first, String text, Function<String, Optional<String>> variables, ComposeDialect dialect) {
        List<Missing> all = new ArrayList<>(List.of(first));
        while (all.size() < Limits.MAX_WARNINGS_PER_VALUE) {
            int from = all.getLast().at() + all.getLast().length();
            if (!(interpolate(text.substring(from), variables, dialect) instanceof Missing next)) {
                break;
            }
            all.add(new Missing(next.name(), next.message(), from + next.at(), next.length()));
        }
        return all;
    }

    /** @param depth the current nesting depth */
    static Result interpolate(
            String text,
            Function<String, Optional<String>> variables,
            ComposeDialect dialect,
            Braces braces,
            int depth) {
        StringBuilder out = new StringBuilder();
        Set<String> unset = new HashSet<>();
        int lastUse = -1;
        List<Use> uses = new ArrayList<>();
        List<Integer> malformed = new ArrayList<>();
        BitSet literal = new BitSet();
        boolean brokenBraces = false;
        int from = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', from)) {
            out.append(text, from, dollar);
            if (text.startsWith("$", dollar + 1)) {
                out.append('$');
                from = dollar + 2;
                continue;
            }
            boolean unclosed = text.startsWith("{", dollar + 1) && !braces.hasClosingAfter(dollar);
            Optional<NestedVariable> nested =
                    !unclosed && dialect != ComposeDialect.DOCKER_STACK && depth < Limits.MAX_VARIABLE_DEPTH
                            ? NestedVariable.parseAt(text, dollar, braces)
                            : Optional.empty();
            if (nested.isPresent()) {
                from = nested.get().end();
                lastUse = dollar;
                switch (nested.get().replace(variables, dialect, braces, depth)) {
                    case Interpolated replaced -> {
                        out.append(replaced.text());
                        uses.addAll(replaced.uses());
                    }
                    case Malformed invalid -> {
                        return invalid;
                    }
                    case Missing missing -> {
                        return missing;
                    }
                }
                continue;
            }
            Optional<Reference> reference = unclosed ? Optional.empty() : Reference.parseAt(text, dollar, dialect);
            if (reference.isEmpty()) {
                literal.set(out.length() + malformed.size());
                brokenBraces |= text.startsWith("{", dollar + 1);
                malformed.add(dollar);
                from = dollar + 1;
                continue;
            }
            from = reference.get().end();
            Substitution substitution = Substitution.of(reference.get(), dialect);
            Optional<String> value = variables.apply(substitution.name());
            int length = from - dollar;
            if (substitution.isMissing(value)) {
                return new Missing(substitution.name(), substitution.operand(), dollar, length);
            }
            lastUse = dollar;
            Use use = new Use(
                    substitution.name(),
                    value.isPresent(),
                    substitution.operator() != Operator.NONE,
                    suspiciousForm(!reference.get().braced(), substitution),
                    dollar,
                    length);
            if (use.suspiciousForm() != SuspiciousForm.NONE || (use.isUnsetWithoutDefault() && unset.add(use.name()))) {
                uses.add(use);
            }
            out.append(substitution.value(value));
        }
        out.append(text, from, text.length());
        if (malformed.isEmpty() || (dialect == ComposeDialect.DOCKER_STACK && lastUse > malformed.getLast())) {
            return new Interpolated(out.toString(), uses, malformed);
        }
        // Docker rejects this string, or drops a part of it. Compose keeps each dollar sign that does not start a
        // variable, unless a brace
        // follows it.
        if (dialect != ComposeDialect.DOCKER_STACK && !brokenBraces) {
            return new Interpolated(withDollars(out, literal), uses, List.of());
        }
        return new Malformed(malformed.reversed().stream()
                .filter(at -> dialect == ComposeDialect.DOCKER_STACK || text.startsWith("{", at + 1))
                .findFirst()
                .orElseThrow());
    }

    /** Inserts a dollar sign at each index of the result that is set in {@code dollars}. */
    private static String withDollars(CharSequence text, BitSet dollars) {
        StringBuilder out = new StringBuilder();
        for (int from = 0; from < text.length() || dollars.get(out.length()); ) {
            out.append(dollars.get(out.length()) ? '$' : text.charAt(from++));
        }
        return out.toString();
    }

    private static SuspiciousForm suspiciousForm(boolean bare, Substitution substitution) {
        if (bare && substitution.operator() != Operator.NONE) {
            return substitution.operator().sign.startsWith(":")
                    ? SuspiciousForm.BARE_OPERATOR
                    : SuspiciousForm.TEXT_AS_OPERATOR;
        }
        boolean operatorInName =
                substitution.name().indexOf(':') >= 0 || substitution.name().indexOf('?') >= 0;
        return operatorInName ? SuspiciousForm.MISREAD_OPERATOR : SuspiciousForm.NONE;
    }

    private enum Operator {
        DEFAULT_IF_EMPTY(":-"),
        DEFAULT_IF_UNSET("-"),
        REQUIRED_NOT_EMPTY(":?"),
        REQUIRED("?"),
        NONE("");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }
    }

    /**
     * A variable reference as written: {@code NAME}, or {@code NAME} with an operator and the text up to the next
     * closing brace.
     *
     * @param plain whether there is no operator
     * @param end the index after the reference
     */
    private record Reference(String body, boolean plain, boolean braced, int end) {
        /** Parses the reference whose dollar sign is at this index, if there is one. */
        static Optional<Reference> parseAt(String text, int dollar, ComposeDialect dialect) {
            boolean braced = text.startsWith("{", dollar + 1);
            int start = braced ? dollar + 2 : dollar + 1;
            int nameEnd = VariableName.end(text, start);
            if (nameEnd == start) {
                return Optional.empty();
            }
            int end = !braced && dialect == ComposeDialect.PROJECT ? nameEnd : operandEnd(text, nameEnd);
            if (braced && !text.startsWith("}", end)) {
                return Optional.empty();
            }
            return Optional.of(
                    new Reference(text.substring(start, end), end == nameEnd, braced, braced ? end + 1 : end));
        }

        private static int operandEnd(String text, int nameEnd) {
            int sign = text.startsWith(":", nameEnd) ? nameEnd + 1 : nameEnd;
            if (!text.startsWith("-", sign) && !text.startsWith("?", sign)) {
                return nameEnd;
            }
            int brace = text.indexOf('}', sign);
            return brace < 0 ? text.length() : brace;
        }
    }

    private record Substitution(String name, Operator operator, String operand) {
        static Substitution of(Reference reference, ComposeDialect dialect) {
            String body = reference.body();
            if (reference.plain()) {
                return new Substitution(body, Operator.NONE, "");
            }
            for (Operator operator : Operator.values()) {
                int at = body.indexOf(operator.sign);
                boolean applies = dialect == ComposeDialect.DOCKER_STACK ? at >= 0 : at == VariableName.end(body, 0);
                if (operator != Operator.NONE && applies) {
                    String operand = body.substring(at + operator.sign.length());
                    return new Substitution(body.substring(0, at), operator, operand);
                }
            }
            return new Substitution(body, Operator.NONE, "");
        }

        boolean isMissing(Optional<String> value) {
            return switch (operator) {
                case REQUIRED_NOT_EMPTY -> value.orElse("").isEmpty();
                case REQUIRED -> value.isEmpty();
                case DEFAULT_IF_EMPTY, DEFAULT_IF_UNSET, NONE -> false;
            };
        }

        String value(Optional<String> value) {
            return switch (operator) {
                case DEFAULT_IF_EMPTY -> value.filter(text -> !text.isEmpty()).orElse(operand);
                case DEFAULT_IF_UNSET -> value.orElse(operand);
                case REQUIRED_NOT_EMPTY, REQUIRED, NONE -> value.orElse("");
            };
        }
    }
}
