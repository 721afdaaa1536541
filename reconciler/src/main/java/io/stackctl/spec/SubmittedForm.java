package io.stackctl.spec;

import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * How an Engine API client wrote a spec, where that differs from the normalized spec: list order, spelling, and which
 * defaults it sent. Inspect uses it to return what was sent. It has no effect on tasks, so all forms are equal, and
 * comparing two specs ignores it.
 *
 * @param differences by JSON path, encoded by {@code io.stackctl.wire.engine.SubmittedJson}
 */
public record SubmittedForm(SortedMap<String, String> differences) {
    /** The form of a spec that did not come through the Engine API. */
    public static final SubmittedForm NONE = new SubmittedForm(Immutable.emptyMap());

    public SubmittedForm {
        differences = Immutable.sorted((Map<String, String>) differences);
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
