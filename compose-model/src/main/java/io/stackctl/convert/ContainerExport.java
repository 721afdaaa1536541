package io.stackctl.convert;

import io.stackctl.compose.GoDurations;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.option.ContainerOption;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.option.TmpfsOptions;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Exports a container spec as the keys of a compose service. */
final class ContainerExport {
    private final ObjectNode body;
    private final ContainerSpec spec;
    private final ShortNames names;
    private final VolumeExport volumes;
    private final Consumer<String> warn;

    private ContainerExport(
            ObjectNode body, ContainerSpec spec, ShortNames names, VolumeExport volumes, Consumer<String> warn) {
        this.body = body;
        this.spec = spec;
        this.names = names;
        this.volumes = volumes;
        this.warn = warn;
    }

    static void add(
            ObjectNode body, ServiceSpec service, ShortNames names, VolumeExport volumes, Consumer<String> warn) {
        var export = new ContainerExport(body, service.container(), names, volumes, warn);
        body.put("image", image(service));
        export.command();
        export.dns(service.container().dns());
        export.mounts();
        export.files("secrets", service.container().secrets());
        export.files("configs", service.container().configs());
        service.container().healthcheck().ifPresent(export::healthcheck);
        export.privileges(service.container().privileges());
        export.logging();
        export.access();
        export.projectKeys();
    }

    /** Writes the keys that have an effect only with {@code --project}. */
    private void projectKeys() {
        HooksExport.add(body, spec.command().hooks());

        if (!spec.command().hooks().isEmpty() || !spec.access().deviceRequests().isEmpty()) {
            warn.accept("lifecycle hooks and device reservations apply only with `stackctl deploy --project`");
        }
    }

    /** Writes all host access keys, and warns about those that {@code docker stack} rejects. */
    private void access() {
        var access = spec.access();
        JsonFields.texts(
                body,
                "devices",
                access.devices().stream()
                        .map(device -> device.source() + ":" + device.target() + ":" + device.permissions())
                        .toList());
        if (access.sharedMemoryBytes() != 0) {
            body.put("shm_size", Long.toString(access.sharedMemoryBytes()));
        }

        JsonFields.texts(body, "device_cgroup_rules", access.deviceRules());
        for (var option : ContainerOption.all()) {
            option.value(spec).ifPresent(value -> {
                if (value instanceof Long number) {
                    body.put(option.key(), number);
                } else {
                    body.put(option.key(), value.toString());
                }
            });
        }
        for (var key : List.of("device_cgroup_rules", "cgroup", "uts", "runtime", "mem_swappiness")) {
            if (body.has(key)) {
                warn.accept("docker stack rejects the key `" + key + "`");
            }
        }
    }

    /** Returns the image as the original file wrote it, if that still refers to the same image. */
    static String image(ServiceSpec service) {
        var image = service.container().image();
        return Optional.ofNullable(service.labels().get(StackScope.IMAGE_LABEL))
                .filter(declared -> ImageReference.parse(declared)
                        .map(ImageReference::withTag)
                        .equals(Optional.of(image)))
                .orElse(image);
    }

    private void command() {
        Command command = spec.command();
        JsonFields.texts(body, "entrypoint", command.entrypoint());
        JsonFields.texts(body, "command", command.arguments());
        if (!command.environment().isEmpty()) {
            var environment = body.putObject("environment");
            command.environment().stream()
                    .filter(variable -> !variable.isEmpty() && !variable.startsWith("="))
                    .forEach(variable -> variable(environment, variable));
            if (environment.size() < command.environment().size()) {
                warn.accept("unnamed and duplicate environment variables are omitted");
            }
        }
        command.workingDirectory().ifPresent(directory -> body.put("working_dir", directory));
        command.user().ifPresent(user -> body.put("user", user));
        if (!command.groups().isEmpty()) {
            JsonFields.texts(body, "group_add", command.groups());
            warn.accept("docker stack rejects the key `group_add`");
        }
        JsonFields.flag(body, "tty", command.tty());
        JsonFields.flag(body, "stdin_open", command.openStdin());
        command.init().ifPresent(init -> body.put("init", init.booleanValue()));
        spec.stopSignal().ifPresent(signal -> body.put("stop_signal", signal));
        if (!spec.stopGrace().equals(Defaults.STOP_GRACE)) {
            body.put("stop_grace_period", GoDurations.print(spec.stopGrace()));
        }
        JsonFields.pairs(body, "labels", labels());
    }

    /** Omits the labels that {@link #mounts} writes as options. */
    private SortedMap<String, String> labels() {
        var labels = new TreeMap<>(new StackScope(names.stack()).userLabels(TmpfsLabels.allLabels(spec)));
        for (var mount : spec.mounts()) {
            if (mount instanceof MountSpec.Tmpfs tmpfs && TmpfsOptions.anyApplies(tmpfs)) {
                labels.remove(TmpfsLabels.label(tmpfs.target()));
            }
        }
        return labels;
    }

    private static void variable(ObjectNode environment, String variable) {
        int equals = variable.indexOf('=');
        if (equals < 0) {
            environment.putNull(variable);
        } else {
            environment.put(variable.substring(0, equals), variable.substring(equals + 1));
        }
    }

    private void dns(ContainerDns dns) {
        dns.hostname().ifPresent(name -> body.put("hostname", name));
        dns.domain().ifPresent(domain -> body.put("domainname", domain));
        putDistinct(
                "extra_hosts",
                dns.hosts().stream()
                        .map(host -> host.name() + ":" + host.address())
                        .toList());
        putDistinct("dns", dns.servers());
        putDistinct("dns_search", dns.search());
        if (!dns.options().isEmpty()) {
            putDistinct("dns_opt", dns.options());
            warn.accept("docker stack rejects the key `dns_opt`");
        }
    }

    /** Removes duplicates, which the schema rejects. */
    private void putDistinct(String key, List<String> texts) {
        var distinct = texts.stream().distinct().toList();
        JsonFields.texts(body, key, distinct);
        if (distinct.size() < texts.size()) {
            warn.accept("duplicate entries in `" + key + "` are omitted");
        }
    }

    /**
     * Writes the mounts. A tmpfs mount with a mode or options must go under the service's {@code tmpfs} key, whose mounts are
     * ordered after those under {@code volumes}. All later tmpfs mounts go there too, to keep their order.
     */
    private void mounts() {
        boolean useShortSyntax = false;
        for (var mount : spec.mounts()) {
            useShortSyntax |= mount instanceof MountSpec.Tmpfs tmpfs
                    && (tmpfs.mode().isPresent() || TmpfsOptions.anyApplies(tmpfs));
            if (useShortSyntax && mount instanceof MountSpec.Tmpfs tmpfs) {
                body.withArray("/tmpfs").add(shortSyntax(tmpfs));
            } else {
                add(body.withArray("/volumes"), mount);
            }
        }
    }

    private static String shortSyntax(MountSpec.Tmpfs tmpfs) {
        var options = TmpfsOptions.text(tmpfs);
        return options.isEmpty() ? tmpfs.target() : tmpfs.target() + ":" + options;
    }

    private void add(ArrayNode mounts, MountSpec mount) {
        var entry = mounts.addObject();
        switch (mount) {
            case MountSpec.Bind bind -> {
                entry.put("type", "bind").put("source", bind.source());
                bind.propagation()
                        .ifPresent(propagation -> entry.putObject("bind").put("propagation", propagation));
                if (bind.createSource()) {
                    entry.withObjectProperty("bind").put("create_host_path", true);
                    warn.accept("docker stack ignores the key `create_host_path` of mount " + bind.target());
                }
            }
            case MountSpec.Volume volume -> {
                entry.put("type", "volume");
                volume.name().ifPresent(name -> entry.put("source", names.keyFor("volumes", name)));
                if (volume.noCopy() || volume.subpath().isPresent()) {
                    var options = entry.putObject("volume");
                    JsonFields.flag(options, "nocopy", volume.noCopy());
                    volume.subpath().ifPresent(subpath -> options.put("subpath", subpath));
                }
                var labels = volumes.mountLabels(volume);
                if (!labels.isEmpty()) {
                    JsonFields.pairs(entry.withObjectProperty("volume"), "labels", labels);
                    warn.accept("docker stack ignores the key `labels` of mount " + volume.target());
                }
            }
            case MountSpec.Tmpfs tmpfs -> {
                entry.put("type", "tmpfs");
                if (tmpfs.sizeBytes() != 0) {
                    entry.putObject("tmpfs").put("size", tmpfs.sizeBytes());
                }
            }
            case MountSpec.NamedPipe pipe -> entry.put("type", "npipe").put("source", pipe.source());
        }
        entry.put("target", mount.target());
        JsonFields.flag(entry, "read_only", mount.readOnly());
    }

    private void files(String key, List<FileReference> references) {
        for (var reference : references) {
            body.withArray("/" + key)
                    .addObject()
                    .put("source", names.keyFor(key, reference.name()))
                    .put("target", reference.target())
                    .put("uid", reference.uid())
                    .put("gid", reference.gid())
                    .put("mode", reference.mode());
        }
    }

    private void healthcheck(Healthcheck check) {
        var health = body.putObject("healthcheck");
        boolean noTimings = check.interval().isEmpty()
                && check.timeout().isEmpty()
                && check.startPeriod().isEmpty()
                && check.startInterval().isEmpty()
                && check.retries().isEmpty();
        if (check.disabled() && noTimings) {
            health.put("disable", true);
            return;
        }
        JsonFields.texts(health, "test", check.test());
        putDuration(health, "interval", check.interval());
        putDuration(health, "timeout", check.timeout());
        putDuration(health, "start_period", check.startPeriod());
        putDuration(health, "start_interval", check.startInterval());
        check.retries().ifPresent(retries -> health.put("retries", retries));
    }

    private static void putDuration(ObjectNode body, String key, Optional<Duration> time) {
        time.ifPresent(duration -> body.put(key, GoDurations.print(duration)));
    }

    private void privileges(Privileges privileges) {
        JsonFields.texts(body, "cap_add", privileges.capabilitiesAdded());
        JsonFields.texts(body, "cap_drop", privileges.capabilitiesDropped());
        JsonFields.pairs(body, "sysctls", privileges.sysctls());
        if (!privileges.ulimits().isEmpty()) {
            var limits = body.putObject("ulimits");
            privileges
                    .ulimits()
                    .forEach(limit -> limits.putObject(limit.name())
                            .put("soft", limit.soft())
                            .put("hard", limit.hard()));
        }
        JsonFields.flag(body, "read_only", privileges.readOnlyRoot());
        JsonFields.flag(body, "privileged", privileges.privileged());
        JsonFields.texts(body, "security_opt", privileges.securityOptions());

        privileges.isolation().ifPresent(isolation -> body.put("isolation", isolation));
    }

    private void logging() {
        spec.logDriver().ifPresent(driver -> {
            var logging = body.putObject("logging");
            JsonFields.text(logging, "driver", driver.name());
            JsonFields.pairs(logging, "options", driver.options());
        });
    }
}
