package io.stackctl.option;

import io.stackctl.spec.ContainerSpec;
import java.util.Optional;

/** The options whose value is text. */
public enum TextOption implements ContainerOption {
    PID("pid", "PidMode"),
    IPC("ipc", "IpcMode"),
    USERNS_MODE("userns_mode", "UsernsMode"),
    CGROUP_PARENT("cgroup_parent", "CgroupParent"),
    CGROUP("cgroup", "CgroupnsMode"),
    UTS("uts", "UTSMode"),
    RUNTIME("runtime", "Runtime");

    private final String key;
    private final String engineField;

    TextOption(String key, String engineField) {
        this.key = key;
        this.engineField = engineField;
    }

    @Override
    public Optional<String> value(ContainerSpec container) {
        var access = container.access();
        return switch (this) {
            case PID -> access.namespaces().process();
            case IPC -> access.namespaces().ipc();
            case USERNS_MODE -> access.namespaces().user();
            case CGROUP_PARENT -> access.cgroupParent();
            case CGROUP -> access.namespaces().cgroup();
            case UTS -> access.namespaces().uts();
            case RUNTIME -> access.runtime();
        };
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String engineField() {
        return engineField;
    }
}
