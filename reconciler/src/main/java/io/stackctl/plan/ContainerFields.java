package io.stackctl.plan;

import io.stackctl.option.ContainerOption;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.MountSpec;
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
        fields.addReplacingTasks(FieldId.IMAGE, "image", container.image())
                .addReplacingTasks("pull_policy", container.pull().name().toLowerCase(Locale.ROOT))
                .addReplacingTasks("labels", container.labels())
                .addReplacingTasks("stop_signal", container.stopSignal())
                .addReplacingTasks("stop_grace_period", Fields.duration(container.stopGrace()));
        command(fields, container.command());
        dns(fields, container.dns());
        container.mounts().forEach(mount -> fields.addReplacingTasks("volumes " + mount.target(), mount(mount)));
        for (MountSpec mount : container.mounts()) {
            if (mount instanceof MountSpec.Tmpfs tmpfs) {
                fields.addReplacingTasks("tmpfs " + tmpfs.target(), String.join(",", tmpfs.options()));
            }
        }
        container
                .secrets()
                .forEach(file ->
                        fields.addReplacingTasks(FieldId.secret(file.name()), "secrets " + file.name(), file(file)));
        container
                .configs()
                .forEach(file ->
                        fields.addReplacingTasks(FieldId.config(file.name()), "configs " + file.name(), file(file)));
        container.healthcheck().ifPresent(check -> healthcheck(fields, check));
        privileges(fields, container.privileges());
        access(fields, container.access());
        ContainerOption.all().forEach(option -> fields.addReplacingTasks(option.key(), option.value(container)));
        container
                .logDriver()
                .ifPresent(driver -> fields.addReplacingTasks("logging.driver", driver.name())
                        .addReplacingTasks("logging.options", driver.options()));
    }

    private static void command(Fields fields, Command command) {
        fields.addReplacingTasks("entrypoint", Fields.list(command.entrypoint()))
                .addReplacingTasks("command", Fields.list(command.arguments()))
                .addReplacingTasks("working_dir", command.workingDirectory())
                .addReplacingTasks("user", command.user())
                .addReplacingTasks("group_add", Fields.list(command.groups()))
                .addReplacingTasks("tty", command.tty())
                .addReplacingTasks("stdin_open", command.openStdin())
                .addReplacingTasks("init", command.init());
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
            fields.addReplacingTasks(path, name, value);
        }
    }

    private static void hooks(Fields fields, String key, List<Hooks.Hook> hooks) {
        for (int index = 0; index < hooks.size(); index++) {
            var hook = hooks.get(index);
            var path = key + " " + (index + 1) + " ";
            fields.addReplacingTasks(
                            path + "command",
                            hook.command().isEmpty() ? "(image default)" : Fields.list(hook.command()))
                    .addReplacingTasks(path + "image", hook.image())
                    .addReplacingTasks(path + "user", hook.user())
                    .addReplacingTasks(path + "working_dir", hook.workingDirectory())
                    .addReplacingTasks(path + "privileged", hook.privileged());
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

    private static void dns(Fields fields, ContainerDns dns) {
        fields.addReplacingTasks("hostname", dns.hostname())
                .addReplacingTasks("domainname", dns.domain())
                .addReplacingTasks("dns", Fields.list(dns.servers()))
                .addReplacingTasks("dns_search", Fields.list(dns.search()))
                .addReplacingTasks("dns_opt", Fields.list(dns.options()));
        dns.hosts().forEach(host -> fields.addReplacingTasks("extra_hosts " + host.name(), host.address()));
    }

    private static String file(FileReference file) {
        return file.target() + " " + file.uid() + ":" + file.gid() + " " + Integer.toOctalString(file.mode())
                + file.version()
                        .map(version -> " version " + shortVersion(version.value()))
                        .orElse("");
    }

    /** Abbreviates a version to a length that still distinguishes it. */
    static String shortVersion(String version) {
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
        fields.addReplacingTasks("healthcheck.test", Fields.list(check.test()))
                .addReplacingTasks("healthcheck.interval", check.interval().map(Fields::duration))
                .addReplacingTasks("healthcheck.timeout", check.timeout().map(Fields::duration))
                .addReplacingTasks(
                        "healthcheck.start_period", check.startPeriod().map(Fields::duration))
                .addReplacingTasks(
                        "healthcheck.start_interval", check.startInterval().map(Fields::duration))
                .addReplacingTasks("healthcheck.retries", check.retries());
    }

    private static void privileges(Fields fields, Privileges privileges) {
        fields.addReplacingTasks("cap_add", Fields.list(privileges.capabilitiesAdded()))
                .addReplacingTasks("cap_drop", Fields.list(privileges.capabilitiesDropped()))
                .addReplacingTasks("sysctls", privileges.sysctls())
                .addReplacingTasks("read_only", privileges.readOnlyRoot())
                .addReplacingTasks("privileged", privileges.privileged())
                .addReplacingTasks("security_opt", Fields.list(privileges.securityOptions()))
                .addReplacingTasks("isolation", privileges.isolation());
        privileges
                .ulimits()
                .forEach(limit ->
                        fields.addReplacingTasks("ulimits " + limit.name(), limit.soft() + ":" + limit.hard()));
    }

    private static void access(Fields fields, NodeAccess access) {
        access.devices()
                .forEach(device -> fields.addReplacingTasks(
                        "devices " + device.target(), device.source() + " " + device.permissions()));
        access.deviceRequests()
                .forEach(request -> fields.addReplacingTasks("resources.reservations.devices", deviceRequest(request)));
        fields.addReplacingTasks("device_cgroup_rules", Fields.list(access.deviceRules()))
                .addReplacingTasks("shm_size", Fields.bytes(access.sharedMemoryBytes()));
    }
}
