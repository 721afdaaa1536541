package io.stackctl.convert;

import io.stackctl.compose.GoDurations;
import io.stackctl.compose.PlatformName;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Exports one service to a compose file. */
final class ServiceExport {
    private final ServiceSpec spec;
    private final ShortNames names;
    private final List<String> warnings;
    private final String key;
    private final ObjectNode body = JsonNodeFactory.instance.objectNode();

    private ServiceExport(ServiceSpec spec, ShortNames names, List<String> warnings) {
        this.spec = spec;
        this.names = names;
        this.warnings = warnings;
        this.key = names.keyFor("services", spec.name());
    }

    static ObjectNode of(ServiceSpec spec, ShortNames names, VolumeExport volumes, List<String> warnings) {
        var export = new ServiceExport(spec, names, warnings);
        ContainerExport.add(
                export.body, spec, names, volumes, text -> warnings.add("service " + export.key + ": " + text));
        export.networks();
        export.ports();
        export.extensions();
        spec.dependencies().ifPresent(export::dependencies);
        export.pull();
        export.platform();
        var deploy = DeployExport.of(spec, new StackScope(names.stack()));
        if (!deploy.isEmpty()) {
            export.body.set("deploy", deploy);
        }
        return export.body;
    }

    private void warn(String text) {
        warnings.add("service " + key + ": " + text);
    }

    /**
     * Omits {@code networks} if the service uses only the stack's default network, which it joins when the key is
     * absent.
     */
    private void networks() {
        if (spec.networks().isEmpty()) {
            warn("it has no network, but the exported file attaches it to `default`");
            return;
        }
        var onlyDefaultNetwork = spec.networks().size() == 1
                && spec.networks().getFirst().network().equals(names.stack() + "_" + Defaults.NETWORK)
                && network(spec.networks().getFirst()).isEmpty();
        if (onlyDefaultNetwork) {
            return;
        }
        var section = body.putObject("networks");
        spec.networks()
                .forEach(
                        attachment -> section.set(names.keyFor("networks", attachment.network()), network(attachment)));
    }

    /** Omits the alias for the service's own key, which is added automatically. */
    private ObjectNode network(NetworkAttachment attachment) {
        var network = JsonNodeFactory.instance.objectNode();
        var aliases = new ArrayList<>(attachment.aliases());
        if (!aliases.isEmpty() && aliases.getLast().equals(key)) {
            aliases.removeLast();
        }
        JsonFields.texts(network, "aliases", aliases);
        attachment.address().ifPresent(address -> network.put("ipv4_address", address.toString()));
        JsonFields.pairs(network, "driver_opts", attachment.driverOptions());
        return network;
    }

    private void ports() {
        if (spec.ports().isEmpty()) {
            return;
        }
        var ports = body.putArray("ports");
        var distinct = spec.ports().stream().distinct().toList();
        if (distinct.size() < spec.ports().size()) {
            warn("a duplicate published port is omitted");
        }
        for (var port : distinct) {
            boolean ingress = port.mode() == PortSpec.PublishMode.INGRESS;
            if (ingress && port.hostAddress().isPresent() && port.parkTimeout().isEmpty() && !port.proxyProtocol()) {
                var address = port.hostAddress().get();
                ports.add((address.contains(":") ? "[" + address + "]" : address) + ":"
                        + port.published().map(String::valueOf).orElse("") + ":" + port.target() + "/"
                        + port.protocol().text());
                continue;
            }
            var entry = ports.addObject();
            entry.put("target", port.target());
            port.published().ifPresent(published -> entry.put("published", published));
            entry.put("protocol", port.protocol().text());
            entry.put("mode", port.mode().name().toLowerCase(Locale.ROOT));
            port.hostAddress().ifPresent(address -> {
                entry.put("host_ip", address);
                warn("docker stack rejects the key `host_ip` of port " + port.target());
            });
            port.parkTimeout().ifPresent(time -> {
                entry.put("x-park", GoDurations.print(time));
                warn("docker stack rejects the key `x-park` of port " + port.target());
            });
            if (port.proxyProtocol()) {
                entry.putObject("x-publish").put("proxy_protocol", "v2");
                warn("docker stack rejects the key `x-publish` of port " + port.target());
            }
        }
    }

    private void extensions() {
        if (!spec.timings().drain().equals(Defaults.DRAIN)) {
            body.put("x-drain", GoDurations.print(spec.timings().drain()));
        }
        if (!spec.timings().progressDeadline().equals(Defaults.PROGRESS_DEADLINE)) {
            body.put("x-progress-deadline", GoDurations.print(spec.timings().progressDeadline()));
        }
        // A job cannot have x-lease. Its lease comes from a standby's label, which is exported.
        if (!spec.mode().job()) {
            spec.timings().lease().ifPresent(lease -> body.put("x-lease", GoDurations.print(lease.time())));
        }
        JsonFields.texts(body, "x-pre-deploy", spec.preDeploy());
        spec.schedule()
                .ifPresent(schedule -> body.putObject("x-schedule")
                        .put("cron", schedule.cron())
                        .put("timezone", schedule.zone())
                        .put("overlap", schedule.overlap().name().toLowerCase(Locale.ROOT))
                        .put("keep", schedule.keep()));
    }

    private void pull() {
        var policy = spec.container().pull();
        if (policy != ContainerSpec.PullPolicy.MISSING) {
            body.put("pull_policy", policy.name().toLowerCase(Locale.ROOT));
            warn("docker stack rejects the key `pull_policy`");
        }
    }

    /** Uses the list form where possible, because {@code docker stack} rejects the mapping form. */
    private void dependencies(Dependencies dependencies) {
        if (dependencies.on().values().stream().allMatch(condition -> condition == Condition.STARTED)) {
            JsonFields.texts(body, "depends_on", List.copyOf(dependencies.on().keySet()));
            return;
        }
        warn("docker stack rejects conditions in `depends_on`");
        var section = body.putObject("depends_on");
        dependencies
                .on()
                .forEach((service, condition) -> section.putObject(service)
                        .put(
                                "condition",
                                switch (condition) {
                                    case STARTED -> "service_started";
                                    case HEALTHY -> "service_healthy";
                                    case COMPLETED -> "service_completed_successfully";
                                }));
    }

    private void platform() {
        var platforms = spec.placement().platforms();
        if (platforms.isEmpty()) {
            return;
        }
        var first = platforms.getFirst();
        var separator = first.os().isEmpty() || first.architecture().isEmpty() ? "" : "/";
        var name = first.os() + separator + first.architecture();
        if (!PlatformName.parse(name).stream().toList().equals(platforms)) {
            warn("its platform constraints are omitted");
            return;
        }
        body.put("platform", name);
        warn("docker stack rejects the key `platform`");
    }
}
