package io.stackctl.plan;

import java.util.Optional;

/**
 * A difference between a service and the stack's current revision, because the service was changed or removed outside a
 * deploy.
 *
 * @param field the field that differs; empty if the service was removed
 */
public record Drift(String service, Optional<FieldChange> field) {
    static Drift removed(String service) {
        return new Drift(service, Optional.empty());
    }
}
