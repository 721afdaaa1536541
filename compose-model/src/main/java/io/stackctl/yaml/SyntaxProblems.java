package io.stackctl.yaml;

import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/** Translates parser exceptions into user-facing messages. */
final class SyntaxProblems {
    private SyntaxProblems() {}

    static YamlProblem of(Source source, MarkedYamlEngineException e) {
        Optional<Mark> mark = e.getProblemMark().or(e::getContextMark);
        Span span = Spans.of(source, mark);
        Optional<Span> related = e.getContextMark()
                .map(context -> Spans.of(source, Optional.of(context)))
                .filter(context -> context.line() != span.line() || context.column() != span.column());
        return new YamlProblem(YamlProblem.Kind.SYNTAX, message(source, span, e), span, related);
    }

    static YamlProblem of(Source source, String text, ReaderException e) {
        String message = String.format("character U+%04X is not allowed in YAML", e.getCodePoint());
        return new YamlProblem(
                YamlProblem.Kind.SYNTAX, message, Spans.at(source, text, e.getPosition()), Optional.empty());
    }

    /** Detects a pasted Markdown code fence as the cause of an unparsable file. */
    static Optional<YamlProblem> markdownFence(Source source) {
        for (int number = 1; number <= source.lineCount(); number++) {
            // An indented fence further down is more likely the content of a block scalar.
            String line = number == 1 ? source.line(number).stripLeading() : source.line(number);
            if (line.startsWith("```") || line.startsWith("~~~")) {
                return Optional.of(new YamlProblem(
                        YamlProblem.Kind.SYNTAX,
                        "this line is a Markdown code fence, not YAML; remove the fences and any text outside them",
                        Span.at(source, number, 1).part(0, source.line(number).length()),
                        Optional.empty()));
            }
        }
        return Optional.empty();
    }

    private static String message(Source source, Span span, MarkedYamlEngineException e) {
        String line = source.line(span.line());
        String rest = line.substring(source.index(span.line(), span.column()));
        if (rest.startsWith("\t")) {
            return "tabs cannot be used for indentation; use spaces";
        }
        if (rest.startsWith("@") || rest.startsWith("`") || rest.startsWith("%")) {
            return "a value that starts with `" + rest.charAt(0) + "` must be quoted";
        }
        String problem = Optional.ofNullable(e.getProblem()).orElse("invalid YAML");
        if (problem.startsWith("mapping values are not allowed")) {
            return "unexpected second `: ` on this line; quote the value if it contains `: `";
        }
        return problem.replace("<", "").replace(">", "");
    }
}
