package io.stackctl.spec;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * How a spec was submitted. A change to it must never replace a task, so all instances are equal, and comparing two
 * specs ignores it.
 *
 * @param differences how an Engine API client wrote the spec, where that differs from the normalized spec: list order,
 *     spelling, and which defaults it sent. Keyed by JSON path, and encoded by {@code
 *     io.stackctl.wire.engine.SubmittedJson}. This lets an inspect request return what the client sent
 * @param scope the permissions of the submitting client, set by the leader if the client has the deploy role; clients
 *     neither send nor receive this field
 */
public record SubmittedForm(SortedMap<String, String> differences, Optional<DeployScope> scope) {
    /** For a spec that did not come through the Engine API. */
    public static final SubmittedForm NONE = new SubmittedForm(Immutable.emptyMap());

    public SubmittedForm {
        differences = Immutable.sorted((Map<String, String>) differences);
    }

    /** Creates an instance that records no client permissions. */
    public SubmittedForm(SortedMap<String, String> differences) {
        this(differences, Optional.empty());
    }

    public SubmittedForm withScope(Optional<DeployScope> other) {
        return new SubmittedForm(differences, other);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubmittedForm;
    }

    @Override
    public int hashCode() {
        return 0;
    }

    /** Omits the values, which may be passwords. */
    @Override
    public String toString() {
        return "SubmittedForm";
    }
}
