package io.stackctl.convert;

import io.stackctl.compose.GoDurations;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.math.BigDecimal;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Exports a service's {@code deploy} section, omitting defaults. */
final class DeployExport {
    private static final int CPU_FRACTION_DIGITS = 9;

    private final ServiceSpec spec;
    private final ObjectNode body = JsonNodeFactory.instance.objectNode();

    private DeployExport(ServiceSpec spec) {
        this.spec = spec;
    }

    static ObjectNode of(ServiceSpec spec, StackScope scope) {
        var export = new DeployExport(spec);
        export.mode();
        var labels = scope.userLabels(spec.labels());
        labels.remove(StackScope.IMAGE_LABEL, ContainerExport.image(spec));
        JsonFields.pairs(export.body, "labels", labels);
        if (spec.endpointMode() != Defaults.ENDPOINT_MODE) {
            export.body.put("endpoint_mode", displayName(spec.endpointMode()));
        }
        export.rollout("update_config", spec.update());
        export.rollout("rollback_config", spec.rollback());
        export.resources(spec.resources());
        spec.container().access().deviceRequests().forEach(export::device);
        export.restart(spec.restart(), spec.schedule().isPresent() ? Defaults.SCHEDULED_RESTART : Defaults.RESTART);
        export.placement(spec.placement());
        return export.body;
    }

    private void mode() {
        switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> {
                if (replicas != Defaults.REPLICAS) {
                    body.put("replicas", replicas);
                }
            }
            case Mode.Global _ -> body.put("mode", "global");
            case Mode.ReplicatedJob(int _, int completions) ->
                body.put("mode", "replicated-job").put("replicas", completions);
            case Mode.GlobalJob _ -> body.put("mode", "global-job");
        }
    }

    private void rollout(String key, Rollout rollout) {
        // An omitted rollback order would be read as the update order.
        boolean sameOrder = rollout.order() == spec.update().order()
                && rollout.orderUnset() == spec.update().orderUnset();
        if (rollout.withSwarmDefaults().equals(Defaults.ROLLOUT) && sameOrder && !statesSwarmDefault(key, rollout)) {
            return;
        }
        var section = body.putObject(key);
        section.put("parallelism", rollout.parallelism());
        section.put("delay", GoDurations.print(rollout.delay()));
        if (!rollout.onFailureUnset()) {
            section.put("failure_action", displayName(rollout.onFailure()));
        }
        section.put("monitor", GoDurations.print(rollout.monitor()));
        section.put("max_failure_ratio", BigDecimal.valueOf(rollout.maxFailureRatio()));
        if (!rollout.orderUnset()) {
            section.put("order", displayName(rollout.order()));
        }
    }

    /** Whether the file is known to set a value that omitting the section would lose. Older clients record nothing as unset. */
    private boolean statesSwarmDefault(String key, Rollout rollout) {
        return !spec.equals(spec.withSwarmDefaults())
                && (!rollout.onFailureUnset() || (key.equals("update_config") && !rollout.orderUnset()));
    }

    private void device(DeviceRequest request) {
        var device = body.withArray("/resources/reservations/devices").addObject();
        JsonFields.text(device, "driver", request.driver());
        if (request.count() == DeviceRequest.ALL) {
            device.put("count", "all");
        } else if (request.ids().isEmpty()) {
            device.put("count", request.count());
        }
        JsonFields.texts(device, "device_ids", request.ids());
        JsonFields.texts(device, "capabilities", request.capabilities());
        JsonFields.pairs(device, "options", request.options());
    }

    private void resources(Resources resources) {
        var limit = resources.limit();
        if (!limit.equals(Resources.NONE.limit())) {
            var limits = body.withObject("/resources/limits");
            amounts(limits, limit.nanoCpus(), limit.memoryBytes());
            JsonFields.number(limits, "pids", limit.pids());
        }
        var reservation = resources.reservation();
        if (!reservation.isNone()) {
            var reservations = body.withObject("/resources/reservations");
            amounts(reservations, reservation.nanoCpus(), reservation.memoryBytes());
            reservation
                    .generic()
                    .forEach((kind, value) -> reservations
                            .withArray("/generic_resources")
                            .addObject()
                            .putObject("discrete_resource_spec")
                            .put("kind", kind)
                            .put("value", value));
        }
    }

    private static void amounts(ObjectNode body, long nanoCpus, long memory) {
        if (nanoCpus != 0) {
            body.put(
                    "cpus",
                    BigDecimal.valueOf(nanoCpus, CPU_FRACTION_DIGITS)
                            .stripTrailingZeros()
                            .toPlainString());
        }
        if (memory != 0) {
            body.put("memory", Long.toString(memory));
        }
    }

    private void restart(Restart restart, Restart implied) {
        if (restart.equals(implied)) {
            return;
        }
        var policy = body.putObject("restart_policy");
        policy.put("condition", displayName(restart.condition()));
        policy.put("delay", GoDurations.print(restart.delay()));
        JsonFields.number(policy, "max_attempts", restart.maxAttempts());
        if (!restart.window().isZero()) {
            policy.put("window", GoDurations.print(restart.window()));
        }
    }

    private void placement(Placement placement) {
        var section = JsonNodeFactory.instance.objectNode();
        JsonFields.texts(
                section,
                "constraints",
                placement.constraints().stream().map(Object::toString).toList());
        placement
                .preferences()
                .forEach(spread -> section.withArray("/preferences").addObject().put("spread", spread));
        JsonFields.number(section, "max_replicas_per_node", placement.maxReplicasPerNode());
        if (!section.isEmpty()) {
            body.set("placement", section);
        }
    }

    private static String displayName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
