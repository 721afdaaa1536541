package io.stackctl.plan;

import io.stackctl.option.ContainerOption;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Naming;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Lists the container fields of a spec for diffs. Changing any of them replaces tasks. */
final class ContainerFields {
    private ContainerFields() {}

    static void add(Fields fields, ContainerSpec container) {
        fields.replacing("image", container.image())
                .replacing("pull_policy", container.pull().name().toLowerCase(Locale.ROOT))
                .replacing("labels", container.labels())
                .replacing("stop_signal", container.stopSignal())
                .replacing("stop_grace_period", Fields.time(container.stopGrace()));
        command(fields, container.command());
        naming(fields, container.naming());
        container.mounts().forEach(mount -> fields.replacing("volumes " + mount.target(), mount(mount)));
        container.secrets().forEach(file -> fields.replacing("secrets " + file.name(), file(file)));
        container.configs().forEach(file -> fields.replacing("configs " + file.name(), file(file)));
        container.healthcheck().ifPresent(check -> healthcheck(fields, check));
        privileges(fields, container.privileges());
        access(fields, container.access());
        ContainerOption.all().forEach(option -> fields.replacing(option.key(), option.value(container)));
        container
                .logDriver()
                .ifPresent(driver -> fields.replacing("logging.driver", driver.name())
                        .replacing("logging.options", driver.options()));
    }

    private static void command(Fields fields, Command command) {
        fields.replacing("entrypoint", Fields.list(command.entrypoint()))
                .replacing("command", Fields.list(command.arguments()))
                .replacing("working_dir", command.workingDirectory())
                .replacing("user", command.user())
                .replacing("group_add", Fields.list(command.groups()))
                .replacing("tty", command.tty())
                .replacing("stdin_open", command.openStdin())
                .replacing("init", command.init());
        environment(fields, "environment", command.environment());
        hooks(fields, "pre_start", command.hooks().preStart());
        hooks(fields, "post_start", command.hooks().postStart());
        hooks(fields, "pre_stop", command.hooks().preStop());
    }

    private static void environment(Fields fields, String path, List<String> variables) {
        for (var variable : variables) {
            int equals = variable.indexOf('=');
            var name = equals < 0 ? variable : variable.substring(0, equals);
            var value = equals < 0 ? "(unset)" : variable.substring(equals + 1);
            fields.replacing(path, name, value);
        }
    }

    private static void hooks(Fields fields, String key, List<Hooks.Hook> hooks) {
        for (int index = 0; index < hooks.size(); index++) {
            var hook = hooks.get(index);
            var path = key + " " + (index + 1) + " ";
            fields.replacing(
                            path + "command", hook.command().isEmpty() ? "(of the image)" : Fields.list(hook.command()))
                    .replacing(path + "image", hook.image())
                    .replacing(path + "user", hook.user())
                    .replacing(path + "working_dir", hook.workingDirectory())
                    .replacing(path + "privileged", hook.privileged());
            environment(fields, path + "environment", hook.environment());
        }
    }

    private static String deviceRequest(DeviceRequest request) {
        return "count " + (request.count() == DeviceRequest.ALL ? "all" : Integer.toString(request.count()))
                + optional(" driver ", Optional.of(request.driver()))
                + optional(" ids ", Optional.of(Fields.list(request.ids())))
                + optional(" capabilities ", Optional.of(Fields.list(request.capabilities())))
                + (request.options().isEmpty() ? "" : " options " + request.options());
    }

    private static void naming(Fields fields, Naming naming) {
        fields.replacing("hostname", naming.hostname())
                .replacing("domainname", naming.domain())
                .replacing("dns", Fields.list(naming.servers()))
                .replacing("dns_search", Fields.list(naming.search()))
                .replacing("dns_opt", Fields.list(naming.options()));
        naming.hosts().forEach(host -> fields.replacing("extra_hosts " + host.name(), host.address()));
    }

    private static String file(FileReference file) {
        return file.target() + " " + file.uid() + ":" + file.gid() + " " + Integer.toOctalString(file.mode())
                + file.version()
                        .map(version -> " version " + shortened(version.value()))
                        .orElse("");
    }

    /** Abbreviates a version to a length that still distinguishes it. */
    static String shortened(String version) {
        var digest = version.startsWith(ArchiveConfigs.DRIVER + ":")
                ? version.substring(ArchiveConfigs.DRIVER.length() + 1)
                : version;
        return digest.length() <= 12 ? digest : digest.substring(0, 12);
    }

    private static String mount(MountSpec mount) {
        var readOnly = mount.readOnly() ? " ro" : "";
        return switch (mount) {
            case MountSpec.Bind bind ->
                "bind " + bind.source() + readOnly + optional(" ", bind.propagation())
                        + (bind.createSource() ? " create" : "");
            case MountSpec.Volume volume ->
                "volume" + optional(" ", volume.name()) + readOnly + (volume.noCopy() ? " nocopy" : "")
                        + optional(" subpath ", volume.subpath())
                        + (volume.labels().isEmpty() ? "" : " labels " + volume.labels())
                        + volume.driver()
                                .map(driver -> " driver " + driver.name() + " " + driver.options())
                                .orElse("");
            case MountSpec.Tmpfs tmpfs ->
                "tmpfs" + readOnly + optional(" size ", Optional.of(Fields.bytes(tmpfs.sizeBytes())))
                        + optional(" mode ", tmpfs.mode().map(Integer::toOctalString));
            case MountSpec.NamedPipe pipe -> "npipe " + pipe.source() + readOnly;
        };
    }

    private static String optional(String prefix, Optional<String> text) {
        return text.filter(value -> !value.isEmpty())
                .map(value -> prefix + value)
                .orElse("");
    }

    private static void healthcheck(Fields fields, Healthcheck check) {
        fields.replacing("healthcheck.test", Fields.list(check.test()))
                .replacing("healthcheck.interval", check.interval().map(Fields::time))
                .replacing("healthcheck.timeout", check.timeout().map(Fields::time))
                .replacing("healthcheck.start_period", check.startPeriod().map(Fields::time))
                .replacing("healthcheck.start_interval", check.startInterval().map(Fields::time))
                .replacing("healthcheck.retries", check.retries());
    }

    private static void privileges(Fields fields, Privileges privileges) {
        fields.replacing("cap_add", Fields.list(privileges.capabilitiesAdded()))
                .replacing("cap_drop", Fields.list(privileges.capabilitiesDropped()))
                .replacing("sysctls", privileges.sysctls())
                .replacing("read_only", privileges.readOnlyRoot())
                .replacing("privileged", privileges.privileged())
                .replacing("security_opt", Fields.list(privileges.securityOptions()))
                .replacing("isolation", privileges.isolation());
        privileges
                .ulimits()
                .forEach(limit -> fields.replacing("ulimits " + limit.name(), limit.soft() + ":" + limit.hard()));
    }

    private static void access(Fields fields, NodeAccess access) {
        access.devices()
                .forEach(device ->
                        fields.replacing("devices " + device.target(), device.source() + " " + device.permissions()));
        access.deviceRequests()
                .forEach(request -> fields.replacing("resources.reservations.devices", deviceRequest(request)));
        fields.replacing("device_cgroup_rules", Fields.list(access.deviceRules()))
                .replacing("shm_size", Fields.bytes(access.sharedMemoryBytes()));
    }
}
