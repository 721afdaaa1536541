package io.stackctl.cli.commands.migration;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Placement;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.engine.IdResolver;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import io.stackctl.wire.engine.SpecReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts one service of the old swarm. Node IDs differ in this cluster, so constraints on them become hostname
 * constraints. A service whose volume data is on a single host is pinned to that host.
 */
final class ServiceImport {
    private static final String HOSTNAME = "node.hostname";

    private final OldSwarm swarm;
    private final JsonNode service;
    private final String name;
    private final List<String> notes;

    /** Messages for the user are appended to {@code notes}. */
    ServiceImport(OldSwarm swarm, JsonNode service, List<String> notes) {
        this.swarm = swarm;
        this.service = service;
        this.name = OldSwarm.name(service);
        this.notes = notes;
    }

    ServiceSpec read() throws CommandException, InterruptedException {
        try {
            var json = (ObjectNode) service.path("Spec").deepCopy();
            if (json.path("TaskTemplate").path("Placement") instanceof ObjectNode placement) {
                // The platforms come from the image and are looked up again.
                placement.remove("Platforms");
            }
            var request = new RequestObject("ServiceSpec", json);
            var spec = new SpecReader(NewService.of(name, "none"), knownNames()).read(request);
            request.warnings().forEach(warning -> notes.add("service " + name + ": " + warning));
            if (spec.mode() instanceof Mode.ReplicatedJob || spec.mode() instanceof Mode.GlobalJob) {
                notes.add("service " + name + " is a job and will run again in this cluster");
            }
            var constraints = new ArrayList<Constraint>();
            spec.placement().constraints().forEach(constraint -> constraints.add(translate(constraint)));
            volumeConstraint(spec, constraints).ifPresent(constraints::add);
            return spec.withPlacement(new Placement(
                    constraints,
                    spec.placement().preferences(),
                    spec.placement().maxReplicasPerNode(),
                    List.of()));
        } catch (SpecException refused) {
            throw CommandException.error("service " + name + ": " + refused.getMessage());
        }
    }

    private IdResolver knownNames() {
        return new IdResolver() {
            @Override
            public String network(String nameOrId) {
                return Optional.ofNullable(swarm.networks().get(nameOrId))
                        .map(OldSwarm::name)
                        .orElse(nameOrId);
            }

            @Override
            public Optional<ContentVersion> secret(String id) {
                return Optional.empty();
            }

            @Override
            public Optional<ContentVersion> config(String id) {
                return Optional.empty();
            }
        };
    }

    private Constraint translate(Constraint constraint) {
        var hostname = Optional.ofNullable(swarm.hostnames().get(constraint.value()));
        return constraint.key().equalsIgnoreCase("node.id") && hostname.isPresent()
                ? new Constraint(HOSTNAME, constraint.operator(), hostname.get())
                : constraint;
    }

    /**
     * Returns a constraint that pins the service to the node with its volume data, unless it already has that
     * constraint.
     */
    private Optional<Constraint> volumeConstraint(ServiceSpec spec, List<Constraint> constraints)
            throws CommandException, InterruptedException {
        var volumes = spec.container().mounts().stream()
                .filter(mount -> mount instanceof MountSpec.Volume volume && volume.onNodeDisk() && !volume.readOnly())
                .toList();
        boolean global = spec.mode() instanceof Mode.Global || spec.mode() instanceof Mode.GlobalJob;
        if (volumes.isEmpty() || global || swarm.hostnames().size() < 2) {
            return Optional.empty();
        }
        var hostnames = swarm.taskHostnames(name);
        if (hostnames.size() == 1) {
            var pin = new Constraint(
                    HOSTNAME, Constraint.Operator.EQUAL, hostnames.iterator().next());
            if (constraints.contains(pin)) {
                return Optional.empty();
            }
            notes.add("service " + name + " is pinned to " + pin.value() + ", which holds its volume data");
            return Optional.of(pin);
        }
        notes.add("service " + name + " has volumes with data on "
                + (hostnames.isEmpty() ? "unknown nodes (it has no running tasks)" : String.join(", ", hostnames))
                + ": make sure that its constraints place each task on the node with its data");
        return Optional.empty();
    }
}
