package io.stackctl.spec;

import java.util.Optional;

/** The label with which Docker's tools record the stack that a container belongs to. */
public final class Namespace {
    public static final String LABEL = "com.docker.stack.namespace";

    private Namespace() {}

    /** Returns empty for a standalone service. */
    public static Optional<String> of(ServiceSpec spec) {
        return Optional.ofNullable(spec.container().labels().get(LABEL));
    }
}
