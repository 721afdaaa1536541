package io.stackctl.plan;

import io.stackctl.spec.ServiceSpec;

/** Tells a change of the replica count from other changes. */
final class Scaling {
    private Scaling() {}

    /** Whether the specs are the same apart from their replica counts. */
    static boolean only(ServiceSpec before, ServiceSpec after) {
        return before.mode().getClass().equals(after.mode().getClass())
                && Images.same(before, after.withMode(before.mode()));
    }
}
