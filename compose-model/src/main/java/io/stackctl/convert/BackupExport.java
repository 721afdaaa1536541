package io.stackctl.convert;

import io.stackctl.compose.BackupExtension;
import io.stackctl.compose.GoDurations;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.PolicyLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exports the service labels that hold volume backup policies as {@code x-backup} on the volumes. Such a label contains
 * the volume's stack-prefixed name, so exported as a label it would have no effect in another stack.
 */
final class BackupExport {
    private BackupExport() {}

    static void moveToVolumes(StackSpec stack, ShortNames names, JsonNode services, ObjectNode volumes) {
        var users = new TreeMap<String, List<ServiceSpec>>();
        for (var service : stack.services()) {
            for (var mount : service.container().mounts()) {
                if (mount instanceof MountSpec.Volume volume && volume.onNodeDisk() && !volume.disposable()) {
                    users.computeIfAbsent(volume.name().orElseThrow(), _ -> new ArrayList<>())
                            .add(service);
                }
            }
        }
        users.forEach((volume, mountingServices) -> {
            var label = BackupPolicy.VOLUME_LABEL + volume;
            var texts = mountingServices.stream()
                    .map(service -> service.labels().getOrDefault(label, ""))
                    .distinct()
                    .toList();
            toExtensionValue(texts.getFirst()).filter(_ -> texts.size() == 1).ifPresent(value -> {
                volumes.withObjectProperty(names.keyFor("volumes", volume)).set(BackupExtension.KEY, value);
                mountingServices.forEach(service ->
                        removeLabel((ObjectNode) services.get(names.keyFor("services", service.name())), label));
            });
        });
    }

    private static void removeLabel(ObjectNode service, String label) {
        var deploy = service.withObjectProperty("deploy");
        if (deploy.withObjectProperty("labels").without(label).isEmpty()
                && deploy.without("labels").isEmpty()) {
            service.remove("deploy");
        }
    }

    /** Returns the {@code x-backup} value that produces exactly this label value, or empty if there is none. */
    private static Optional<JsonNode> toExtensionValue(String label) {
        return switch (PolicyLabel.parseForVolume(label)) {
            case PolicyLabel.Off _ -> Optional.of(JsonNodeFactory.instance.booleanNode(false));
            case PolicyLabel.Invalid _ -> Optional.empty();
            case PolicyLabel.Valid(BackupPolicy policy) -> {
                boolean roundTrips =
                        policy.text().equals(label) && policy.command().isEmpty();
                yield roundTrips ? Optional.of(mapping(policy)) : Optional.empty();
            }
        };
    }

    private static JsonNode mapping(BackupPolicy policy) {
        var body = JsonNodeFactory.instance
                .objectNode()
                .put("schedule", policy.schedule())
                .put("timezone", policy.timezone());
        policy.repository().ifPresent(name -> body.put("repository", name));
        policy.keep().forEach((period, count) -> body.withObjectProperty("keep").put(period.text(), count));
        return body.put("max_pause", GoDurations.print(policy.maxPause()))
                .put("fallback", policy.liveFallback() ? "live" : "fail");
    }
}
