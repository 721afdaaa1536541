package io.stackctl.node.docker;

import io.stackctl.spec.NodeAccess;
import tools.jackson.databind.node.ObjectNode;

/** Adds a container's access to host devices and namespaces to the {@code HostConfig} of a create request. */
final class AccessRequest {
    private AccessRequest() {}

    static void add(ObjectNode host, NodeAccess access) {
        for (var device : access.devices()) {
            host.withArrayProperty("Devices")
                    .addObject()
                    .put("PathOnHost", device.source())
                    .put("PathInContainer", device.target())
                    .put("CgroupPermissions", device.permissions());
        }
        ContainerRequest.strings(host, "DeviceCgroupRules", access.deviceRules());
        if (access.sharedMemoryBytes() > 0) {
            host.put("ShmSize", access.sharedMemoryBytes());
        }
        var namespaces = access.namespaces();
        namespaces.process().ifPresent(mode -> host.put("PidMode", mode));
        namespaces.ipc().ifPresent(mode -> host.put("IpcMode", mode));
        namespaces.user().ifPresent(mode -> host.put("UsernsMode", mode));
        namespaces.cgroup().ifPresent(mode -> host.put("CgroupnsMode", mode));
        namespaces.uts().ifPresent(mode -> host.put("UTSMode", mode));
        access.cgroupParent().ifPresent(parent -> host.put("CgroupParent", parent));
        access.runtime().ifPresent(runtime -> host.put("Runtime", runtime));
    }
}
