package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Source;
import io.stackctl.yaml.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Extends an error message to point out the no-break space that caused it. Text copied from a web page often has one,
 * YAML does not treat it as white space, and the resulting error can be of any kind and looks wrong to a reader who
 * sees a space.
 */
final class NoBreakSpaces {
    /**
     * Matches a no-break space in the indentation, after a list dash, around a key's colon, or after a one-word value.
     */
    private static final Pattern MISPLACED =
            Pattern.compile("[ -]*+(?:[\\w./-]++ *+(?:: *+)?[\\w./:-]*+)?([\\u00a0\\u2007\\u202f])");

    private static final int MAX_ERRORS_EXAMINED = 100;

    /**
     * How many lines before a syntax error are searched too. The parser notices a missing key separator only at the
     * next key, which may follow comments or empty lines.
     */
    private static final int LINES_BEFORE_SYNTAX_ERROR = 10;

    private NoBreakSpaces() {}

    static Diagnostics explain(Diagnostics diagnostics) {
        if (!diagnostics.hasErrors()) {
            return diagnostics;
        }
        List<Diagnostic> all = new ArrayList<>();
        int errors = 0;
        for (Diagnostic diagnostic : diagnostics.all()) {
            all.add(diagnostic.isError() && errors++ < MAX_ERRORS_EXAMINED ? explain(diagnostic) : diagnostic);
        }
        return new Diagnostics(all);
    }

    private static Diagnostic explain(Diagnostic error) {
        int before = error.code() == Code.YAML_SYNTAX ? LINES_BEFORE_SYNTAX_ERROR : 0;
        return Stream.concat(error.span().stream(), error.related().stream().map(Diagnostic.Related::span))
                .flatMap(span -> findNear(span, before))
                .findFirst()
                .map(cause -> new Diagnostic(
                                error.code(),
                                error.severity(),
                                error.message() + "; " + cause,
                                error.span(),
                                error.label(),
                                error.related(),
                                error.help())
                        .withHelp("replace the no-break space with an ordinary space"))
                .orElse(error);
    }

    private static Stream<String> findNear(Span span, int linesBefore) {
        return IntStream.rangeClosed(0, linesBefore)
                .mapToObj(back -> findInLine(span.source(), span.line() - back))
                .flatMap(Optional::stream);
    }

    private static Optional<String> findInLine(Source source, int line) {
        Matcher matcher = MISPLACED.matcher(source.line(line));
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of("line %d has a no-break space (U+%04X) in column %d"
                .formatted(line, matcher.group(1).codePointAt(0), matcher.start(1) + 1));
    }
}
