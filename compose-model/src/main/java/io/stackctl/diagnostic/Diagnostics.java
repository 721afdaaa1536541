package io.stackctl.diagnostic;

import io.stackctl.yaml.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The diagnostics of one run, sorted by position. */
public record Diagnostics(List<Diagnostic> all) {
    public Diagnostics {
        all = isStrictlySorted(all)
                ? List.copyOf(all)
                : all.stream().distinct().sorted().toList();
    }

    /** Returns whether the list is strictly ascending, and so has no duplicates. */
    private static boolean isStrictlySorted(List<Diagnostic> all) {
        for (int i = 1; i < all.size(); i++) {
            if (all.get(i - 1).compareTo(all.get(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    public static Diagnostics none() {
        return new Diagnostics(List.of());
    }

    public boolean hasErrors() {
        return all.stream().anyMatch(Diagnostic::isError);
    }

    public List<Diagnostic> errors() {
        return all.stream().filter(Diagnostic::isError).toList();
    }

    public List<Diagnostic> warnings() {
        return of(Severity.WARNING);
    }

    /** Returns the informational diagnostics. */
    public List<Diagnostic> notes() {
        return of(Severity.NOTE);
    }

    public Diagnostics withoutNotes() {
        return new Diagnostics(all.stream()
                .filter(diagnostic -> diagnostic.severity() != Severity.NOTE)
                .toList());
    }

    private List<Diagnostic> of(Severity severity) {
        return all.stream()
                .filter(diagnostic -> diagnostic.severity() == severity)
                .toList();
    }

    public Diagnostics and(Diagnostics others) {
        if (all.isEmpty() || others.all.isEmpty()) {
            return all.isEmpty() ? others : this;
        }
        List<Diagnostic> combined = new ArrayList<>(all);
        combined.addAll(others.all);
        return new Diagnostics(combined);
    }

    /**
     * Collects diagnostics across the phases of one run. Duplicates are dropped, as is an error about a span that
     * already contains an error, because it would be a follow-on error.
     */
    public static final class Collector {
        private final Set<Diagnostic> collected = new LinkedHashSet<>();

        /** Error positions, sorted for fast range queries in files with very many errors. */
        private final NavigableSet<Span> errors = new TreeSet<>();

        private int suggestionCount;

        public Collector() {}

        public void add(Diagnostic diagnostic) {
            boolean isFollowOn = diagnostic.isError()
                    && diagnostic.span().filter(this::hasErrorWithin).isPresent();
            if (!isFollowOn) {
                collected.add(diagnostic);
                diagnostic.span().filter(_ -> diagnostic.isError()).ifPresent(errors::add);
            }
        }

        /**
         * Returns {@code did you mean `x`?} for an undefined name. Suggestions stop at a limit, because each one scans
         * many candidates.
         */
        public Optional<String> didYouMean(String word, Collection<String> candidates) {
            return suggestionCount++ < Limits.SUGGESTIONS ? Suggestion.didYouMean(word, candidates) : Optional.empty();
        }

        public boolean hasErrors() {
            return collected.stream().anyMatch(Diagnostic::isError);
        }

        /** Whether an error was found in this part of a file. */
        public boolean hasErrorWithin(Span part) {
            Span start = Span.at(part.source(), part.line(), part.column());
            for (Span error = errors.ceiling(start); error != null; error = errors.higher(error)) {
                if (part.contains(error)) {
                    return true;
                }
                boolean beyond = error.line() > part.endLine()
                        || (error.line() == part.endLine() && error.column() > part.endColumn());
                if (beyond || error.source().ordinal() != part.source().ordinal()) {
                    return false;
                }
            }
            return false;
        }

        public Diagnostics toDiagnostics() {
            return new Diagnostics(List.copyOf(collected));
        }
    }
}
