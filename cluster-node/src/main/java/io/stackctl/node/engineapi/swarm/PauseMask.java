package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.LocalEngine;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes the effects of {@link BackupPauses} from the containers of one response.
 *
 * @param healthFilter the statuses that the client has asked for; empty for all
 * @param requestNanos when the request began. A pause may end while the engine's response is on its way
 */
record PauseMask(BackupPauses pauses, LocalEngine engine, List<String> healthFilter, long requestNanos) {
    private static final String UNHEALTHY = "unhealthy";
    private static final Pattern STATUS_SUFFIX = Pattern.compile(" \\((Paused|unhealthy)\\)$");

    /** A container that the engine considers unhealthy may match the client's filter after all. */
    List<String> engineHealthFilter() {
        return Stream.concat(healthFilter.stream(), Stream.of(UNHEALTHY))
                .distinct()
                .toList();
    }

    /** Edits an inspect response or an entry of a list. Empties an entry that does not match the filter. */
    void apply(ObjectNode container) {
        if (container.path("State").isObject()) {
            editInspect(container);
        } else {
            editListEntry(container);
        }
    }

    private void editInspect(JsonNode container) {
        ObjectNode state = container.withObjectProperty("State");
        if (state.path("Paused").asBoolean(false)) {
            if (!pauses.wasPausedSince(container.path("Id").asString(""), requestNanos)) {
                return;
            }
            state.put("Paused", false).put("Status", "running");
        }
        pauses.healthBeforePause(container)
                .ifPresent(health -> state.withObjectProperty("Health").put("Status", health));
    }

    private void editListEntry(ObjectNode entry) {
        String id = entry.path("Id").asString("");
        var suffix = STATUS_SUFFIX.matcher(entry.path("Status").asString(""));
        boolean hasSuffix = suffix.find();
        boolean affected = hasSuffix && pauses.contains(id);
        // The list does not show the health of a stopped container, but the engine filters by it.
        boolean mayBeUnhealthy = hasSuffix || !entry.path("State").asString("").equals("running");
        if (!affected && (healthFilter.isEmpty() || !mayBeUnhealthy)) {
            return;
        }
        JsonNode state = maskedState(id);
        String health = state.path("Health").path("Status").asString("none");
        if (!healthFilter.isEmpty() && !healthFilter.contains(health)) {
            entry.removeAll();
        } else if (affected && state.path("Status").asString("").equals("running")) {
            entry.put("State", "running").put("Status", suffix.replaceFirst(statusSuffix(health)));
            if (entry.path("Health") instanceof ObjectNode summary) {
                summary.put("Status", health);
            }
        }
    }

    private JsonNode maskedState(String id) {
        try {
            Optional<JsonNode> container = engine.container(id);
            container.ifPresent(this::editInspect);
            return container.orElse(MissingNode.getInstance()).path("State");
        } catch (RuntimeFailure _) {
            return MissingNode.getInstance();
        }
    }

    private static String statusSuffix(String health) {
        return switch (health) {
            case "none" -> "";
            case "starting" -> " (health: starting)";
            default -> " (" + health + ")";
        };
    }
}
