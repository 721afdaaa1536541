package io.stackctl.template;

/**
 * A lexical token of a template.
 *
 * @param afterWhitespace whether whitespace precedes it, which distinguishes {@code .A.B} from {@code .A .B}
 * @param line counted from 1
 */
record Token(Kind kind, String text, boolean afterWhitespace, int line) {
    /**
     * The token types. TEXT is everything between two actions. OPEN and CLOSE are an action's delimiters; LEFT and
     * RIGHT are parentheses.
     */
    enum Kind {
        TEXT,
        OPEN,
        CLOSE,
        DOT,
        FIELD,
        VARIABLE,
        IDENTIFIER,
        STRING,
        CHARACTER,
        NUMBER,
        PIPE,
        LEFT,
        RIGHT,
        DECLARE,
        ASSIGN,
        COMMA,
        END
    }

    boolean is(Kind other) {
        return kind == other;
    }

    boolean isIdentifier(String name) {
        return kind == Kind.IDENTIFIER && text.equals(name);
    }
}
