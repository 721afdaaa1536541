package io.stackctl.spec.project;

import io.stackctl.spec.ServiceSpec;
import java.util.TreeMap;

/**
 * Marks a one-off service whose container starts only once its client is attached.  The mark is a service label.
 */
public enum RunAttachment {
    NONE,
    OUTPUT,
    INPUT_AND_OUTPUT;

    private static final String LABEL = "io.stackctl.attach";

    public static RunAttachment of(ServiceSpec spec) {
        return switch (spec.labels().get(LABEL)) {
            case "output" -> OUTPUT;
            case "input,output" -> INPUT_AND_OUTPUT;
            case null, default -> NONE;
        };
    }

    public ServiceSpec applyTo(ServiceSpec spec) {
        if (of(spec) == this) {
            return spec;
        }
        var labels = new TreeMap<>(spec.labels());
        switch (this) {
            case NONE -> labels.remove(LABEL);
            case OUTPUT -> labels.put(LABEL, "output");
            case INPUT_AND_OUTPUT -> labels.put(LABEL, "input,output");
        }
        return spec.withLabels(labels);
    }
}
