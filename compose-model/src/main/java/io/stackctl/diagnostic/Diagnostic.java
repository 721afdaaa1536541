package io.stackctl.diagnostic;

import io.stackctl.yaml.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An error, warning or note about the user's files.
 *
 * @param severity that of the code, unless the error is {@linkplain #asWarning tolerated}
 * @param message the problem, as one lowercase phrase without a period; names are in backquotes
 * @param span the source position; empty only if the problem is not in a file
 * @param label a short text under the highlighted source, often the remedy
 * @param related other positions that explain the problem
 * @param help remedies, one line each
 */
public record Diagnostic(
        Code code,
        Severity severity,
        String message,
        Optional<Span> span,
        Optional<String> label,
        List<Related> related,
        List<String> help)
        implements Comparable<Diagnostic> {
    public Diagnostic {
        related = List.copyOf(related);
        help = List.copyOf(help);
    }

    /**
     * A secondary position that explains the problem.
     *
     * @param note describes the position, such as {@code first defined here}
     */
    public record Related(Span span, String note) {}

    public static Diagnostic at(Span span, Code code, String message) {
        return new Diagnostic(
                code, code.severity(), message, Optional.of(span), Optional.empty(), List.of(), List.of());
    }

    /** Creates a diagnostic without a source position. */
    public static Diagnostic withoutPosition(Code code, String message) {
        return new Diagnostic(code, code.severity(), message, Optional.empty(), Optional.empty(), List.of(), List.of());
    }

    public Diagnostic withLabel(String text) {
        return new Diagnostic(code, severity, message, span, Optional.of(text), related, help);
    }

    public Diagnostic withLabel(Optional<String> text) {
        return text.map(this::withLabel).orElse(this);
    }

    public Diagnostic withRelated(Span location, String note) {
        List<Related> extended = new ArrayList<>(related);
        extended.add(new Related(location, note));
        return new Diagnostic(code, severity, message, span, label, extended, help);
    }

    public Diagnostic withHelp(String text) {
        List<String> extended = new ArrayList<>(help);
        extended.add(text);
        return new Diagnostic(code, severity, message, span, label, related, extended);
    }

    /** Returns a copy that does not stop the command, for a mistake that the rules in use tolerate. */
    public Diagnostic asWarning() {
        return new Diagnostic(code, Severity.WARNING, message, span, label, related, help);
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Hashes only the message and position, because different diagnostics rarely share both. */
    @Override
    public int hashCode() {
        return message.hashCode() * 31 + span.map(Span::hashCode).orElse(0);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Diagnostic that
                && code == that.code
                && severity == that.severity
                && message.equals(that.message)
                && span.equals(that.span)
                && label.equals(that.label)
                && related.equals(that.related)
                && help.equals(that.help);
    }

    @Override
    public int compareTo(Diagnostic other) {
        int order = Boolean.compare(span.isPresent(), other.span.isPresent());
        if (order == 0 && span.isPresent() && other.span.isPresent()) {
            order = span.get().compareTo(other.span.get());
        }
        order = order != 0 ? order : code.compareTo(other.code);
        return order != 0 ? order : message.compareTo(other.message);
    }
}
