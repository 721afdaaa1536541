package io.stackctl.template;

import io.stackctl.template.Node.Command;
import io.stackctl.template.Node.Operand;
import io.stackctl.template.Node.Pipeline;
import io.stackctl.template.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Parses tokens into a syntax tree. */
final class Parser {
    private static final int MAX_DEPTH = 100;

    private final List<Token> tokens;
    private final FunctionTable functions;
    private int position;
    private int depth;
    private int loopDepth;

    private Parser(List<Token> tokens, FunctionTable functions) {
        this.tokens = tokens;
        this.functions = functions;
    }

    /**
     * Parses a template.
     *
     * @param functions the functions that may be called
     */
    static List<Node> parse(String source, FunctionTable functions) {
        var parser = new Parser(Lexer.tokens(source), functions);
        var nodes = parser.nodes();
        if (!parser.peek().is(Kind.END)) {
            parser.next();
            throw parser.unexpected(parser.peek(), "");
        }
        return nodes;
    }

    /** Parses nodes up to {@code end}, {@code else} or the end of the template, without consuming that action. */
    private List<Node> nodes() {
        if (++depth > MAX_DEPTH) {
            throw TemplateException.parsing(peek().line(), "max template nesting depth exceeded");
        }
        var nodes = new ArrayList<Node>();
        while (true) {
            if (peek().is(Kind.TEXT)) {
                nodes.add(new Node.Text(next().text()));
                continue;
            }
            if (peek().is(Kind.END) || peek(1).isIdentifier("end") || peek(1).isIdentifier("else")) {
                depth--;
                return nodes;
            }
            next();
            nodes.add(action());
        }
    }

    private Node action() {
        Token first = peek();
        if (first.is(Kind.IDENTIFIER)) {
            switch (first.text()) {
                case "if", "with" -> {
                    next();
                    return conditional(first.text());
                }
                case "range" -> {
                    next();
                    return range();
                }
                case "break", "continue" -> {
                    next();
                    return breakOrContinue(first);
                }
                case "define", "block", "template" ->
                    throw TemplateException.parsing(first.line(), "{{" + first.text() + "}} is not supported");
                default -> {}
            }
        }
        var node = new Node.Action(pipeline(false));
        expect(Kind.CLOSE, "command");
        return node;
    }

    private Node conditional(String keyword) {
        boolean setsDot = keyword.equals("with");
        var branches = new ArrayList<Node.Branch>();
        while (true) {
            var condition = pipeline(false);
            expect(Kind.CLOSE, keyword);
            branches.add(new Node.Branch(condition, nodes()));
            expectOpen(keyword);
            if (!next().isIdentifier("else")) {
                expect(Kind.CLOSE, "end");
                return new Node.Conditional(setsDot, branches, List.of());
            }
            if (!peek().isIdentifier(keyword)) {
                expect(Kind.CLOSE, "else");
                var otherwise = nodes();
                expectEnd(keyword);
                return new Node.Conditional(setsDot, branches, otherwise);
            }
            next();
        }
    }

    private Node range() {
        var over = pipeline(true);
        expect(Kind.CLOSE, "range");
        loopDepth++;
        var body = nodes();
        loopDepth--;
        List<Node> otherwise = List.of();
        expectOpen("range");
        if (next().isIdentifier("else")) {
            expect(Kind.CLOSE, "else");
            otherwise = nodes();
            expectEnd("range");
        } else {
            expect(Kind.CLOSE, "end");
        }
        return new Node.Range(over, body, otherwise);
    }

    private Node breakOrContinue(Token keyword) {
        if (loopDepth == 0) {
            throw TemplateException.parsing(keyword.line(), "{{" + keyword.text() + "}} outside {{range}}");
        }
        expect(Kind.CLOSE, keyword.text());
        return keyword.text().equals("break") ? new Node.Break() : new Node.Continue();
    }

    private void expectEnd(String keyword) {
        expectOpen(keyword);
        if (!next().isIdentifier("end")) {
            throw TemplateException.parsing(peek().line(), "expected end; found {{else}}");
        }
        expect(Kind.CLOSE, "end");
    }

    /** Consumes the opening delimiter of {@code end} or {@code else}. */
    private void expectOpen(String keyword) {
        if (!next().is(Kind.OPEN)) {
            throw TemplateException.parsing(peek().line(), "unexpected EOF in " + keyword);
        }
    }

    private Pipeline pipeline(boolean range) {
        int line = peek().line();
        List<String> variables = new ArrayList<>();
        boolean declares = false;
        if (peek().is(Kind.VARIABLE)) {
            boolean pair = range && peek(1).is(Kind.COMMA) && peek(2).is(Kind.VARIABLE);
            Token operator = peek(pair ? 3 : 1);
            if (operator.is(Kind.DECLARE) || operator.is(Kind.ASSIGN)) {
                variables.add(next().text());
                if (pair) {
                    next();
                    variables.add(next().text());
                }
                declares = next().is(Kind.DECLARE);
            }
        }
        var commands = new ArrayList<Command>();
        commands.add(command());
        while (peek().is(Kind.PIPE)) {
            next();
            commands.add(command());
        }
        return new Pipeline(line, List.copyOf(variables), declares, List.copyOf(commands));
    }

    private Command command() {
        var operands = new ArrayList<Operand>();
        while (!peek().is(Kind.CLOSE) && !peek().is(Kind.RIGHT) && !peek().is(Kind.PIPE)) {
            operands.add(operand());
        }
        if (operands.isEmpty()) {
            throw TemplateException.parsing(peek().line(), "missing value for command");
        }
        return new Command(List.copyOf(operands));
    }

    private Operand operand() {
        Token token = next();
        return switch (token.kind()) {
            case DOT -> new Operand.Dot(List.of());
            case FIELD -> {
                var names = new ArrayList<String>();
                names.add(token.text());
                names.addAll(fieldChain());
                yield new Operand.Dot(List.copyOf(names));
            }
            case VARIABLE -> new Operand.Variable(token.text(), fieldChain());
            case LEFT -> {
                if (++depth > MAX_DEPTH) {
                    throw TemplateException.parsing(token.line(), "max expression depth exceeded");
                }
                var inner = pipeline(false);
                depth--;
                expect(Kind.RIGHT, "parenthesized pipeline");
                yield new Operand.Group(inner, fieldChain());
            }
            case STRING -> new Operand.Literal(Value.of(token.text()));
            case CHARACTER -> character(token);
            case NUMBER -> new Operand.Literal(number(token));
            case IDENTIFIER -> identifier(token);
            case TEXT, OPEN, CLOSE, PIPE, RIGHT, DECLARE, ASSIGN, COMMA, END -> throw unexpected(token, " in operand");
        };
    }

    private static Operand character(Token token) {
        if (token.text().codePointCount(0, token.text().length()) != 1) {
            throw TemplateException.parsing(token.line(), "malformed character constant");
        }
        return new Operand.Literal(Value.of(token.text().codePointAt(0)));
    }

    private List<String> fieldChain() {
        var names = new ArrayList<String>();
        while (peek().is(Kind.FIELD) && !peek().afterWhitespace()) {
            names.add(next().text());
        }
        return List.copyOf(names);
    }

    private Operand identifier(Token token) {
        return switch (token.text()) {
            case "true" -> new Operand.Literal(Value.of(true));
            case "false" -> new Operand.Literal(Value.of(false));
            case "nil" -> new Operand.Literal(Value.nothing());
            default -> {
                if (functions.find(token.text()).isEmpty()) {
                    throw TemplateException.parsing(token.line(), "function \"" + token.text() + "\" not defined");
                }
                yield new Operand.Function(token.text());
            }
        };
    }

    private static Value number(Token token) {
        String text = token.text().replace("_", "");
        try {
            return Value.of(Long.decode(text));
        } catch (NumberFormatException notInteger) {
            try {
                return new Value.Decimal(Double.parseDouble(text));
            } catch (NumberFormatException notDecimal) {
                notDecimal.addSuppressed(notInteger);
                throw (TemplateException) TemplateException.parsing(token.line(), "bad number syntax: \"" + text + "\"")
                        .initCause(notDecimal);
            }
        }
    }

    private void expect(Kind kind, String context) {
        Token token = next();
        if (!token.is(kind)) {
            throw unexpected(token, " in " + context);
        }
    }

    private TemplateException unexpected(Token token, String context) {
        return switch (token.kind()) {
            case END -> TemplateException.parsing(token.line(), "unexpected EOF");
            case IDENTIFIER -> TemplateException.parsing(token.line(), "unexpected {{" + token.text() + "}}" + context);
            case STRING, TEXT -> TemplateException.parsing(token.line(), "unexpected string" + context);
            default -> TemplateException.parsing(token.line(), "unexpected \"" + token.text() + "\"" + context);
        };
    }

    private Token peek() {
        return peek(0);
    }

    private Token peek(int ahead) {
        return tokens.get(Math.min(position + ahead, tokens.size() - 1));
    }

    private Token next() {
        Token token = peek();
        position++;
        return token;
    }
}
