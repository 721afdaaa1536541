package io.stackctl.diagnostic;

import io.stackctl.yaml.Source;
import io.stackctl.yaml.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats diagnostics for display. */
public final class DiagnosticPrinter {
    /** The maximum number of diagnostics shown; more would scroll out of view. */
    private static final int MAX_SHOWN = 100;

    private static final int MIN_GROUP_SIZE = 3;

    private final Palette palette;

    public DiagnosticPrinter(Palette palette) {
        this.palette = palette;
    }

    /**
     * Formats the diagnostics, each followed by a blank line, and a summary line if there are errors. A long list is
     * truncated, keeping errors first, with a line that counts the rest.
     */
    public String print(Diagnostics diagnostics) {
        return print(diagnostics, Integer.MAX_VALUE);
    }

    /** Like {@link #print(Diagnostics)}, but of several diagnostics with the same code, only the first has its source excerpt. */
    public String printGrouped(Diagnostics diagnostics) {
        return print(diagnostics, MIN_GROUP_SIZE);
    }

    private String print(Diagnostics diagnostics, int minGroupSize) {
        StringBuilder out = new StringBuilder();
        int errors = diagnostics.errors().size();
        int warnings = diagnostics.warnings().size();
        List<Diagnostic> shown = shown(diagnostics.all(), errors);
        for (Diagnostic diagnostic : shown) {
            List<Diagnostic> group = shown.stream()
                    .filter(other -> other.code() == diagnostic.code())
                    .toList();
            if (group.size() < minGroupSize) {
                out.append(print(diagnostic)).append('\n');
            } else if (group.getFirst().equals(diagnostic)) {
                out.append(print(diagnostic)).append(repetitions(group)).append('\n');
            }
        }
        if (shown.size() < diagnostics.all().size()) {
            Diagnostics first = new Diagnostics(shown);
            String more = Stream.of(
                            more(errors - first.errors().size(), "error"),
                            more(warnings - first.warnings().size(), "warning"),
                            more(diagnostics.notes().size() - first.notes().size(), "note"))
                    .flatMap(Optional::stream)
                    .collect(Collectors.joining(" and "));
            out.append("... and ").append(more).append("; `stackctl validate -o lines` lists them all\n\n");
        }
        if (errors > 0) {
            String tail = warnings == 0 ? "" : ", " + count(warnings, "warning");
            out.append(palette.error(count(errors, "error"))).append(tail).append('\n');
        }
        return out.toString();
    }

    /** One line for each further text, with its positions. */
    private String repetitions(List<Diagnostic> group) {
        Diagnostic first = group.getFirst();
        var positions = new LinkedHashMap<String, StringJoiner>();
        for (Diagnostic other : group.subList(1, group.size())) {
            String remedies =
                    remedies(other).equals(remedies(first)) || remedies(other).isEmpty()
                            ? ""
                            : " (" + remedies(other) + ")";
            String text = other.message().equals(first.message()) ? remedies : ": " + other.message() + remedies;
            StringJoiner found =
                    positions.computeIfAbsent(text, _ -> new StringJoiner(", ", " at ", "").setEmptyValue(""));
            other.span().ifPresent(span -> found.add(span.toString()));
        }
        var out = new StringBuilder();
        positions.forEach((text, found) -> out.append(" ".repeat(gutter(first)))
                .append(palette.gutter("= "))
                .append(Snippet.replaceControlCharacters("also" + found + text))
                .append('\n'));
        return out.toString();
    }

    private static String remedies(Diagnostic diagnostic) {
        return Stream.concat(diagnostic.label().stream(), diagnostic.help().stream())
                .collect(Collectors.joining("; "));
    }

    private static List<Diagnostic> shown(List<Diagnostic> all, int errors) {
        if (all.size() <= MAX_SHOWN) {
            return all;
        }
        int shownErrors = Math.min(errors, MAX_SHOWN);
        return Stream.concat(
                        all.stream().filter(Diagnostic::isError).limit(shownErrors),
                        all.stream().filter(diagnostic -> !diagnostic.isError()).limit(MAX_SHOWN - shownErrors))
                .sorted()
                .toList();
    }

    private static Optional<String> more(int number, String noun) {
        return number == 0 ? Optional.empty() : Optional.of(number + " more " + noun + (number == 1 ? "" : "s"));
    }

    /** Formats one diagnostic with its position, source excerpt and remedies, ending with a line break. */
    public String print(Diagnostic diagnostic) {
        StringBuilder out = new StringBuilder();
        String title = diagnostic.severity().word() + "[" + diagnostic.code().slug() + "]";
        out.append(paint(diagnostic, title))
                .append(palette.strong(": " + Snippet.replaceControlCharacters(diagnostic.message())))
                .append('\n');
        int gutter = gutter(diagnostic);
        diagnostic.span().ifPresent(span -> snippet(out, diagnostic, span, diagnostic.label(), gutter));
        if (diagnostic.span().isEmpty()) {
            diagnostic.label().ifPresent(label -> help(out, gutter, label));
        }
        for (Diagnostic.Related related : diagnostic.related()) {
            out.append("note: ")
                    .append(Snippet.replaceControlCharacters(related.note()))
                    .append('\n');
            snippet(out, diagnostic, related.span(), Optional.empty(), gutter);
        }
        if (!diagnostic.help().isEmpty() && diagnostic.span().isPresent()) {
            out.append(bar(gutter)).append('\n');
        }
        diagnostic.help().forEach(text -> help(out, gutter, text));
        return out.toString();
    }

    /** Formats a diagnostic on one line, for tools: {@code file:line:column: error[code]: message}. */
    public String printLine(Diagnostic diagnostic) {
        String location = diagnostic
                .span()
                .map(span -> Snippet.replaceControlCharacters(span + ": "))
                .orElse("");
        String label = diagnostic.label().map(text -> " (" + text + ")").orElse("");
        return location + diagnostic.severity().word() + "[" + diagnostic.code().slug() + "]: "
                + Snippet.replaceControlCharacters(diagnostic.message() + label);
    }

    private void snippet(StringBuilder out, Diagnostic diagnostic, Span span, Optional<String> label, int gutter) {
        Source source = span.source();
        String blank = " ".repeat(gutter - 1);
        out.append(blank)
                .append(palette.gutter("--> "))
                .append(Snippet.replaceControlCharacters(span.toString()))
                .append('\n');
        out.append(bar(gutter)).append('\n');
        if (span.line() > 1 && !source.line(span.line() - 1).isBlank()) {
            line(out, gutter, span.line() - 1, Snippet.of(source.line(span.line() - 1), span.column()));
        }
        Snippet snippet = Snippet.of(source.line(span.line()), span.column());
        line(out, gutter, span.line(), snippet);
        String marks = "^".repeat(snippet.width(span));
        String underline = " ".repeat(snippet.offset(span.column()))
                + paint(
                        diagnostic,
                        marks
                                + label.map(text -> " " + Snippet.replaceControlCharacters(text))
                                        .orElse(""));
        out.append(bar(gutter)).append(' ').append(underline).append('\n');
    }

    private void line(StringBuilder out, int gutter, int number, Snippet snippet) {
        String digits = Integer.toString(number);
        out.append(palette.gutter(" ".repeat(gutter - 1 - digits.length()) + digits + " |"));
        if (!snippet.text().isEmpty()) {
            out.append(' ').append(snippet.text());
        }
        out.append('\n');
    }

    private void help(StringBuilder out, int gutter, String text) {
        String bar = " ".repeat(gutter);
        out.append(bar)
                .append(palette.gutter("= "))
                .append("help: ")
                .append(Snippet.replaceControlCharacters(text))
                .append('\n');
    }

    private String bar(int gutter) {
        return " ".repeat(gutter) + palette.gutter("|");
    }

    private String paint(Diagnostic diagnostic, String text) {
        return switch (diagnostic.severity()) {
            case ERROR -> palette.error(text);
            case WARNING -> palette.warning(text);
            case NOTE -> palette.note(text);
        };
    }

    private static int gutter(Diagnostic diagnostic) {
        int largest = diagnostic.span().map(Span::line).orElse(1);
        for (Diagnostic.Related related : diagnostic.related()) {
            largest = Math.max(largest, related.span().line());
        }
        return Integer.toString(largest).length() + 1;
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
