package io.stackctl.plan;

import io.stackctl.spec.ServiceSpec;

/** Decides whether a spec change requires replacing a task. */
final class Replacement {
    private Replacement() {}

    static boolean needed(ServiceSpec running, ServiceSpec wanted) {
        return !wanted.keepsTasksOf(running);
    }
}
