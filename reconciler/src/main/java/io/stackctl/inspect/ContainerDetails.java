package io.stackctl.inspect;

import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.template.Value;
import java.util.Optional;

/** Renders a container spec in Engine API format. */
public final class ContainerDetails {
    private ContainerDetails() {}

    static Fields of(ContainerSpec spec, KnownObjects known, DefaultValues defaults) {
        var fields = new Fields().text("Image", spec.image()).pairs("Labels", spec.labels());
        command(fields, spec.command());
        var naming = spec.naming();
        fields.text("Hostname", naming.hostname());
        fields.texts(
                "Hosts",
                naming.hosts().stream()
                        .map(host -> host.address() + " " + host.name())
                        .toList());
        fields.object(
                "DNSConfig",
                new Fields()
                        .texts("Nameservers", naming.validServers())
                        .texts("Search", naming.search())
                        .texts("Options", naming.options()));
        fields.text("StopSignal", spec.stopSignal());
        if (defaults == DefaultValues.SHOWN || !spec.stopGrace().equals(Defaults.STOP_GRACE)) {
            fields.put("StopGracePeriod", Value.of(spec.stopGrace().toNanos()));
        }
        spec.healthcheck().ifPresent(check -> fields.object("Healthcheck", healthcheck(check)));
        fields.objects("Mounts", spec.mounts(), ContainerDetails::mount);
        fields.objects("Secrets", spec.secrets(), file -> file(file, "Secret", known.secret(file)));
        fields.objects("Configs", spec.configs(), file -> file(file, "Config", known.config(file)));
        privileges(fields, spec.privileges());
        return fields;
    }

    private static void command(Fields fields, Command command) {
        fields.texts("Command", command.entrypoint())
                .texts("Args", command.arguments())
                .texts("Env", command.environment())
                .text("Dir", command.workingDirectory())
                .text("User", command.user())
                .texts("Groups", command.groups())
                .flag("TTY", command.tty())
                .flag("OpenStdin", command.openStdin());
        command.init().ifPresent(init -> fields.put("Init", Value.of(init)));
    }

    private static Fields healthcheck(Healthcheck check) {
        return new Fields()
                .texts("Test", check.test())
                .time("Interval", check.interval())
                .time("Timeout", check.timeout())
                .time("StartPeriod", check.startPeriod())
                .time("StartInterval", check.startInterval())
                .number("Retries", check.retries().orElse(0));
    }

    public static String type(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind _ -> "bind";
            case MountSpec.Volume _ -> "volume";
            case MountSpec.Tmpfs _ -> "tmpfs";
            case MountSpec.NamedPipe _ -> "npipe";
        };
    }

    public static String source(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind bind -> bind.source();
            case MountSpec.Volume volume -> volume.name().orElse("");
            case MountSpec.Tmpfs _ -> "";
            case MountSpec.NamedPipe pipe -> pipe.source();
        };
    }

    private static Fields mount(MountSpec mount) {
        var fields = new Fields()
                .text("Type", type(mount))
                .text("Source", source(mount))
                .text("Target", mount.target())
                .flag("ReadOnly", mount.readOnly());
        switch (mount) {
            case MountSpec.Bind bind -> {
                if (bind.propagation().isPresent() || bind.createSource()) {
                    fields.object(
                            "BindOptions",
                            new Fields()
                                    .text("Propagation", bind.propagation())
                                    .flag("CreateMountpoint", bind.createSource()));
                }
            }
            case MountSpec.Volume volume -> fields.object("VolumeOptions", volume(volume));
            case MountSpec.Tmpfs tmpfs ->
                fields.object(
                        "TmpfsOptions",
                        new Fields()
                                .number("SizeBytes", tmpfs.sizeBytes())
                                .number("Mode", tmpfs.mode().orElse(0)));
            case MountSpec.NamedPipe _ -> {}
        }
        return fields;
    }

    private static Fields volume(MountSpec.Volume volume) {
        var options = new Fields()
                .flag("NoCopy", volume.noCopy())
                .text("Subpath", volume.subpath())
                .pairs("Labels", volume.labels());
        volume.driver()
                .ifPresent(driver -> options.object(
                        "DriverConfig", new Fields().text("Name", driver.name()).pairs("Options", driver.options())));
        return options;
    }

    private static Fields file(FileReference file, String kind, Optional<String> id) {
        return new Fields()
                .object(
                        "File",
                        new Fields()
                                .text("Name", file.target())
                                .text("UID", file.uid())
                                .text("GID", file.gid())
                                .put("Mode", Value.of(file.mode())))
                .text(kind + "ID", id)
                .text(kind + "Name", file.name())
                .text(
                        "Version",
                        id.isPresent() ? Optional.empty() : file.version().map(Object::toString));
    }

    private static void privileges(Fields fields, Privileges privileges) {
        fields.flag("ReadOnly", privileges.readOnlyRoot())
                .text("Isolation", privileges.isolation().orElse("default"))
                .pairs("Sysctls", privileges.sysctls())
                .texts("CapabilityAdd", privileges.capabilitiesAdded())
                .texts("CapabilityDrop", privileges.capabilitiesDropped())
                .number("OomScoreAdj", privileges.oomScoreAdjustment().orElse(0))
                .flag("Privileged", privileges.privileged())
                .texts("SecurityOpt", privileges.securityOptions())
                .objects(
                        "Ulimits",
                        privileges.ulimits(),
                        limit -> new Fields()
                                .text("Name", limit.name())
                                .put("Hard", Value.of(limit.hard()))
                                .put("Soft", Value.of(limit.soft())));
    }
}
