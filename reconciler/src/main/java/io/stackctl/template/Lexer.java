package io.stackctl.template;

import io.stackctl.template.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Splits a template into tokens, and handles trim markers and comments. */
final class Lexer {
    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";

    /** A token uses about a hundred times the memory of a character. */
    private static final int MAX_TOKENS = 500_000;

    private final String source;
    private final List<Token> tokens = new ArrayList<>();
    private int position;
    private int line = 1;
    private boolean trimNext;

    private Lexer(String source) {
        this.source = source;
    }

    static List<Token> tokens(String source) {
        var lexer = new Lexer(source);
        lexer.run();
        return lexer.tokens;
    }

    private void run() {
        while (position < source.length()) {
            int open = source.indexOf(OPEN, position);
            int end = open < 0 ? source.length() : open;
            boolean trimmed = open >= 0 && trimsBefore(open);
            text(source.substring(position, end), trimmed);
            position = end;
            if (open >= 0) {
                position += OPEN.length() + (trimmed ? 1 : 0);
                action();
            }
        }
        add(Kind.END, "", false);
    }

    private boolean trimsBefore(int open) {
        return source.startsWith("-", open + 2) && open + 3 < source.length() && isWhitespace(source.charAt(open + 3));
    }

    private void text(String raw, boolean trimEnd) {
        String text = trimNext ? raw.stripLeading() : raw;
        text = trimEnd ? text.stripTrailing() : text;
        trimNext = false;
        if (!text.isEmpty()) {
            add(Kind.TEXT, text, false);
        }
        line += (int) raw.chars().filter(c -> c == '\n').count();
    }

    private void action() {
        int start = position;
        while (start < source.length() && isWhitespace(source.charAt(start))) {
            start++;
        }
        if (source.startsWith("/*", start)) {
            comment(start);
            return;
        }
        add(Kind.OPEN, "", false);
        while (true) {
            boolean afterWhitespace = skipWhitespace();
            if (position >= source.length()) {
                throw TemplateException.parsing(line, "unclosed action");
            }
            if (afterWhitespace && source.startsWith("-" + CLOSE, position)) {
                trimNext = true;
                position++;
            }
            if (source.startsWith(CLOSE, position)) {
                position += CLOSE.length();
                add(Kind.CLOSE, "", afterWhitespace);
                return;
            }
            token(afterWhitespace);
        }
    }

    private void comment(int start) {
        int end = source.indexOf("*/", start);
        if (end < 0) {
            throw TemplateException.parsing(line, "unclosed comment");
        }
        position = end + 2;
        if (skipWhitespace() && source.startsWith("-", position)) {
            trimNext = true;
            position++;
        }
        if (!source.startsWith(CLOSE, position)) {
            throw TemplateException.parsing(line, "comment ends before closing delimiter");
        }
        position += CLOSE.length();
    }

    private boolean skipWhitespace() {
        int start = position;
        while (position < source.length() && isWhitespace(source.charAt(position))) {
            if (source.charAt(position) == '\n') {
                line++;
            }
            position++;
        }
        return position > start;
    }

    private void token(boolean afterWhitespace) {
        char first = source.charAt(position);
        switch (first) {
            case '|' -> singleCharacterToken(Kind.PIPE, afterWhitespace);
            case '(' -> singleCharacterToken(Kind.LEFT, afterWhitespace);
            case ')' -> singleCharacterToken(Kind.RIGHT, afterWhitespace);
            case ',' -> singleCharacterToken(Kind.COMMA, afterWhitespace);
            case '=' -> singleCharacterToken(Kind.ASSIGN, afterWhitespace);
            case ':' -> declare(afterWhitespace);
            case '"' -> quoted(Kind.STRING, '"', afterWhitespace);
            case '\'' -> quoted(Kind.CHARACTER, '\'', afterWhitespace);
            case '`' -> raw(afterWhitespace);
            case '$' -> identifier(Kind.VARIABLE, position + 1, afterWhitespace);
            case '.' -> {
                if (position + 1 < source.length() && Character.isDigit(source.charAt(position + 1))) {
                    number(afterWhitespace);
                } else {
                    identifier(Kind.FIELD, position + 1, afterWhitespace);
                }
            }
            default -> {
                if (Character.isDigit(first) || first == '+' || first == '-') {
                    number(afterWhitespace);
                } else if (isLetter(first)) {
                    identifier(Kind.IDENTIFIER, position, afterWhitespace);
                } else {
                    throw TemplateException.parsing(line, "unexpected \"" + first + "\" in operand");
                }
            }
        }
    }

    private void singleCharacterToken(Kind kind, boolean afterWhitespace) {
        add(kind, source.substring(position, position + 1), afterWhitespace);
        position++;
    }

    private void declare(boolean afterWhitespace) {
        if (!source.startsWith(":=", position)) {
            throw TemplateException.parsing(line, "expected :=");
        }
        add(Kind.DECLARE, ":=", afterWhitespace);
        position += 2;
    }

    /** The token text excludes a field's leading dot and a variable's dollar sign. */
    private void identifier(Kind kind, int from, boolean afterWhitespace) {
        int end = from;
        while (end < source.length() && (isLetter(source.charAt(end)) || Character.isDigit(source.charAt(end)))) {
            end++;
        }
        boolean dot = kind == Kind.FIELD && end == from;
        add(dot ? Kind.DOT : kind, source.substring(from, end), afterWhitespace);
        position = end;
    }

    private void quoted(Kind kind, char quote, boolean afterWhitespace) {
        int end = position + 1;
        while (end < source.length() && source.charAt(end) != quote) {
            if (source.charAt(end) == '\n') {
                break;
            }
            end += source.charAt(end) == '\\' ? 2 : 1;
        }
        if (end >= source.length() || source.charAt(end) != quote) {
            throw TemplateException.parsing(line, "unterminated quoted string");
        }
        add(kind, GoStrings.unquote(source.substring(position + 1, end), line), afterWhitespace);
        position = end + 1;
    }

    private void raw(boolean afterWhitespace) {
        int end = source.indexOf('`', position + 1);
        if (end < 0) {
            throw TemplateException.parsing(line, "unterminated raw quoted string");
        }
        String text = source.substring(position + 1, end);
        add(Kind.STRING, text, afterWhitespace);
        line += (int) text.chars().filter(c -> c == '\n').count();
        position = end + 1;
    }

    private void number(boolean afterWhitespace) {
        int end = position + 1;
        while (end < source.length()
                && (Character.isLetterOrDigit(source.charAt(end)) || "._".indexOf(source.charAt(end)) >= 0)) {
            end++;
        }
        add(Kind.NUMBER, source.substring(position, end), afterWhitespace);
        position = end;
    }

    private void add(Kind kind, String text, boolean afterWhitespace) {
        if (tokens.size() == MAX_TOKENS) {
            throw TemplateException.parsing(
                    line, "the template is too long: it has more than " + MAX_TOKENS + " tokens");
        }
        tokens.add(new Token(kind, text, afterWhitespace, line));
    }

    private static boolean isWhitespace(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private static boolean isLetter(char c) {
        return c == '_' || Character.isLetter(c);
    }
}
