package io.stackctl.policy;

import io.stackctl.option.TmpfsLabels;
import io.stackctl.policy.Permission.Kind;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the settings of a spec that give its container access to the host. The checks use allowlists, so unknown values
 * are refused.
 */
final class HostAccess {
    /**
     * The opening delimiter of a template placeholder. The agent expands placeholders after this check, so they must be
     * assumed to expand to any text.
     */
    static final String PLACEHOLDER = "{{";

    private static final List<String> PRIVATE_NAMESPACES = List.of("", "private", "shareable", "none");
    private static final List<String> SAFE_SECURITY_OPTIONS =
            List.of("no-new-privileges", "no-new-privileges:true", "no-new-privileges=true");
    /**
     * The safe logging drivers. The engine runs all other drivers as root, with sockets and files that their options
     * name.
     */
    private static final List<String> SAFE_LOG_DRIVERS = List.of("", "json-file", "local", "journald", "none");

    private static final List<String> SAFE_FILE_SYSTEMS = List.of("tmpfs", "nfs", "nfs4", "cifs");
    /** With these mount options, the kernel ignores the file system type and treats the device as a host path. */
    private static final List<String> BIND_OPTIONS = List.of("bind", "rbind", "move", "remount");

    private static final List<String> PROPAGATIONS =
            List.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    private static final List<String> GPU_DRIVERS = List.of("", "nvidia", "amd");

    private static final List<String> SAFE_NETWORK_DRIVERS = List.of("", "overlay", "bridge");
    private static final List<String> SAFE_NETWORK_OPTIONS = List.of("encrypted", "com.docker.network.driver.mtu");

    private final String service;
    private final List<Violation> found = new ArrayList<>();

    private HostAccess(String service) {
        this.service = service;
    }

    static List<Violation> of(ServiceSpec spec) {
        var access = new HostAccess(spec.name());
        var container = spec.container();
        access.check(container.privileges());
        access.check(container.access());
        container.mounts().forEach(access::check);
        TmpfsLabels.allLabels(container).forEach(access::checkSetting);
        hooksByComposeKey(container.command().hooks()).forEach((key, hooks) -> {
            if (hooks.stream().anyMatch(Hooks.Hook::privileged)) {
                access.add(key, "", Kind.PRIVILEGED, "");
            }
        });
        container
                .logDriver()
                .filter(driver -> !SAFE_LOG_DRIVERS.contains(driver.name()))
                .ifPresent(driver -> access.add("logging", driver.name(), Kind.LOG_DRIVER, driver.name()));
        return access.found;
    }

    static List<Violation> of(String service, MountSpec mount) {
        var access = new HostAccess(service);
        access.check(mount);
        return access.found;
    }

    /** Whether a path has a component that leads to a parent directory. */
    static boolean hasParentComponent(String path) {
        return ("/" + path + "/").contains("/../");
    }

    /** Checks a mount as if the volume had been created with {@code driver}. */
    static List<Violation> of(String service, MountSpec.Volume volume, MountSpec.Driver driver) {
        var access = new HostAccess(service);
        access.check(volume, driver);
        return access.found;
    }

    static List<Violation> of(NetworkSpec spec) {
        var found = new ArrayList<Violation>();
        if (!SAFE_NETWORK_DRIVERS.contains(spec.driver())) {
            found.add(new Violation(
                    "networks", spec.name(), "driver", "", new Permission(Kind.NETWORK_DRIVER, spec.driver())));
        }
        spec.driverOptions().forEach((option, value) -> {
            if (!SAFE_NETWORK_OPTIONS.contains(option)) {
                found.add(new Violation(
                        "networks",
                        spec.name(),
                        "driver_opts",
                        option,
                        new Permission(Kind.NETWORK_OPTION, option + "=" + value)));
            }
        });
        return found;
    }

    static SortedMap<String, List<Hooks.Hook>> hooksByComposeKey(Hooks hooks) {
        var hooksByComposeKey = new TreeMap<String, List<Hooks.Hook>>();
        hooksByComposeKey.put("pre_start", hooks.preStart());
        hooksByComposeKey.put("post_start", hooks.postStart());
        hooksByComposeKey.put("pre_stop", hooks.preStop());
        return hooksByComposeKey;
    }

    /** Refuses a setting or value that this version does not know, because a newer node might apply it. */
    private void checkSetting(String label, String value) {
        // Even `suid` and `dev` allow a tmpfs only what the container's root file system already allows.
        if (TmpfsLabels.isUnknownSetting(label, value)) {
            add("labels", label, Kind.LABEL, label + "=" + value);
        }
    }

    private void check(Privileges privileges) {
        if (privileges.privileged()) {
            add("privileged", "", Kind.PRIVILEGED, "");
        }
        for (var name : privileges.capabilitiesAdded()) {
            var capability = Permission.capability(name).value();
            add("cap_add", capability, Kind.CAPABILITY, capability);
        }
        privileges.securityOptions().stream()
                .filter(option -> !SAFE_SECURITY_OPTIONS.contains(option))
                .forEach(option -> add("security_opt", option, Kind.SECURITY_OPT, option));
    }

    private void check(NodeAccess access) {
        access.devices().forEach(device -> add("devices", device.source(), Kind.DEVICE, device.source()));
        access.deviceRules().forEach(rule -> add("device_cgroup_rules", rule, Kind.DEVICE_RULE, rule));
        access.deviceRequests()
                .forEach(request -> add(
                        "gpus",
                        "",
                        Kind.DEVICE_REQUEST,
                        GPU_DRIVERS.contains(request.driver()) ? "gpu" : request.driver()));
        access.cgroupParent().ifPresent(parent -> add("cgroup_parent", "", Kind.CGROUP_PARENT, parent));
        access.runtime().ifPresent(runtime -> add("runtime", "", Kind.RUNTIME, runtime));
        var namespaces = access.namespaces();
        namespace("pid", "pid", namespaces.process());
        namespace("ipc", "ipc", namespaces.ipc());
        namespace("userns_mode", "user", namespaces.user());
        namespace("cgroup", "cgroup", namespaces.cgroup());
        namespace("uts", "uts", namespaces.uts());
    }

    private void namespace(String key, String namespace, Optional<String> mode) {
        mode.filter(value -> !PRIVATE_NAMESPACES.contains(value))
                .ifPresent(value -> add(key, "", Kind.NAMESPACE, namespace + ":" + value));
    }

    private void check(MountSpec mount) {
        switch (mount) {
            // Treat a mount with an unknown propagation value as writable: the engine parses the value as further
            // options, such as SELinux relabeling.
            case MountSpec.Bind bind ->
                hostPath(
                        mount,
                        bind.source(),
                        bind.readOnly() && bind.propagation().stream().allMatch(PROPAGATIONS::contains));
            case MountSpec.NamedPipe pipe -> hostPath(mount, pipe.source(), pipe.readOnly());
            case MountSpec.Volume volume -> {
                check(volume, volume.effectiveDriver());
                volume.subpath()
                        .filter(path -> path.startsWith("/") || hasParentComponent(path))
                        .ifPresent(path -> add("volumes", volume.target(), Kind.SUBPATH, path));
            }
            case MountSpec.Tmpfs _ -> {}
        }
    }

    private void check(MountSpec.Volume volume, MountSpec.Driver driver) {
        if (!driver.name().equals(MountSpec.LOCAL)) {
            add("volumes", volume.target(), Kind.VOLUME_DRIVER, driver.name());
            return;
        }
        var options = driver.options().getOrDefault("o", "");
        var type = driver.options().getOrDefault("type", "");
        var device = driver.options().getOrDefault("device", "");
        var flags = List.of(options.split(",", -1));
        boolean templated = options.contains(PLACEHOLDER);
        if (templated || flags.stream().map(String::strip).anyMatch(BIND_OPTIONS::contains)) {
            // Require write access even for a read-only mount: the engine stores the options with the volume, and a
            // later mount of that volume can be writable.
            hostPath(volume, device, false);
            // Unless the options are certain to create a bind mount, the kernel may still use the file system type, so
            // check it too.
            if (List.of("", "none").contains(type)
                    || (!templated && (flags.contains("bind") || flags.contains("rbind")))) {
                return;
            }
        }
        if (!SAFE_FILE_SYSTEMS.contains(type) && !(type.isEmpty() && device.isEmpty())) {
            add("volumes", volume.target(), Kind.VOLUME_TYPE, type.isEmpty() ? "none" : type);
        }
    }

    /**
     * Records that the mount needs a host path. A writable path that itself ends in {@code :ro} gets the suffix {@code
     * :rw}, so that it is not mistaken for read-only access to a shorter path.
     */
    private void hostPath(MountSpec mount, String path, boolean readOnly) {
        var suffix = readOnly ? Permission.READ_ONLY : path.endsWith(Permission.READ_ONLY) ? ":rw" : "";
        add("volumes", mount.target(), Kind.BIND, path + suffix);
    }

    private void add(String key, String item, Kind kind, String value) {
        found.add(Violation.ofService(service, key, item, kind, value));
    }
}
