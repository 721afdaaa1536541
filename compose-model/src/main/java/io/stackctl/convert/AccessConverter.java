package io.stackctl.convert;

import io.stackctl.compose.model.Access;
import io.stackctl.spec.NodeAccess;

/** Converts a container's host access settings. */
final class AccessConverter {
    private AccessConverter() {}

    static NodeAccess convert(Access access) {
        return new NodeAccess(
                access.devices().stream().distinct().toList(),
                access.deviceRules(),
                access.sharedMemoryBytes().orElse(0L),
                access.namespaces(),
                access.cgroupParent(),
                access.runtime());
    }
}
