package io.stackctl.convert;

import io.stackctl.compose.RestartConditions;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds to a service request the settings that stackctl applies and {@code docker stack} does not send, if the Engine
 * API has fields for them.
 */
final class RequestAdditions {
    private RequestAdditions() {}

    static void add(ObjectNode request, ServiceSpec spec, Service written) {
        ObjectNode task = request.withObjectProperty("TaskTemplate");
        ObjectNode container = task.withObjectProperty("ContainerSpec");
        for (int i = 0; i < spec.container().mounts().size(); i++) {
            mount(
                    container.withArrayProperty("Mounts"),
                    i,
                    spec.container().mounts().get(i));
        }
        JsonFields.texts(container, "Groups", spec.container().command().groups());
        if (!spec.container().naming().options().isEmpty()) {
            JsonFields.texts(
                    container.withObjectProperty("DNSConfig"),
                    "Options",
                    spec.container().naming().options());
        }
        spec.container().privileges().oomScoreAdjustment().ifPresent(score -> container.put("OomScoreAdj", score));
        spec.placement()
                .platforms()
                .forEach(platform -> task.withObjectProperty("Placement")
                        .withArrayProperty("Platforms")
                        .addObject()
                        .put("Architecture", platform.architecture())
                        .put("OS", platform.os()));
        written.deploy()
                .restartPolicy()
                .flatMap(policy -> policy.condition())
                .map(RestartConditions::canonical)
                .ifPresent(condition -> task.withObjectProperty("RestartPolicy").put("Condition", condition.value()));
    }

    /** Mounts from {@code volumes} are already in the request; mounts from {@code tmpfs} follow them in the spec. */
    private static void mount(ArrayNode mounts, int index, MountSpec mount) {
        ObjectNode body = mounts.get(index) instanceof ObjectNode present ? present : mounts.addObject();
        if (mount instanceof MountSpec.Tmpfs tmpfs) {
            body.put("Type", "tmpfs").put("Target", tmpfs.target());
            JsonFields.flag(body, "ReadOnly", tmpfs.readOnly());
            ObjectNode options = body.withObjectProperty("TmpfsOptions");
            JsonFields.number(options, "SizeBytes", tmpfs.sizeBytes());
            tmpfs.mode().ifPresent(mode -> options.put("Mode", mode));
        } else if (mount instanceof MountSpec.Bind bind && bind.createSource()) {
            body.withObjectProperty("BindOptions").put("CreateMountpoint", true);
        }
    }
}
