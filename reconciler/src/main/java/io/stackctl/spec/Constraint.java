package io.stackctl.spec;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A placement constraint, such as {@code node.labels.zone==a}. Keys and values are kept as written and compared
 * case-insensitively, except for label names. The grammar follows Docker's constraint parser.
 */
public record Constraint(String key, Operator operator, String value) {
    /** The comparison operators. */
    public enum Operator {
        EQUAL("=="),
        NOT_EQUAL("!=");

        private final String text;

        Operator(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The result of parsing: the constraint, or an error message. */
    public sealed interface Parsed {
        record Valid(Constraint constraint) implements Parsed {}

        record Invalid(String why) implements Parsed {}
    }

    private static final Pattern KEY = Pattern.compile("[a-zA-Z_][a-zA-Z0-9\\-_.]+");
    private static final Pattern VALUE = Pattern.compile("[a-zA-Z0-9:\\-_\\s.*()?+\\[\\]\\\\^$|/]+");

    /** Parses {@code key==value} or {@code key!=value}, ignoring whitespace around the key and the value. */
    public static Parsed parse(String text) {
        var operator = operatorIn(text);
        if (operator.isEmpty()) {
            return new Parsed.Invalid("constraint expected one operator from ==, !=");
        }
        int index = text.indexOf(operator.get().text());
        var key = text.substring(0, index).strip();
        var value = text.substring(index + 2).strip();
        if (!KEY.matcher(key).matches()) {
            return new Parsed.Invalid("key '" + key + "' is invalid");
        }
        if (!VALUE.matcher(value).matches()) {
            return new Parsed.Invalid("value '" + value + "' is invalid");
        }
        return new Parsed.Valid(new Constraint(key, operator.get(), value));
    }

    private static Optional<Operator> operatorIn(String text) {
        for (var operator : Operator.values()) {
            if (text.contains(operator.text())) {
                return Optional.of(operator);
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return key + operator.text() + value;
    }
}
