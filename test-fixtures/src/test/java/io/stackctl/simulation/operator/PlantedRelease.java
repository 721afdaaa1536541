package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Images;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A compose file with at most one fault, and the options of its deploy. The fault is always in the service {@code web}.
 *
 * @param version the release's place in its sequence
 * @param imageVersion the tag of the image, which is that of an earlier release if only the port or the replicas change
 * @param apiVersion the tag of the second service, which always works
 */
record PlantedRelease(
        int version,
        int imageVersion,
        int apiVersion,
        PlantedFault fault,
        Shape shape,
        int replicas,
        String failureAction,
        Optional<String> onFailure) {
    static final int NODES = 3;
    static final int API_REPLICAS = 2;

    private static final int MAX_REPLICAS = 4;

    /** What stays the same in all releases of a stack. */
    enum Shape {
        STOP_FIRST("replicated", "stop-first"),
        START_FIRST("replicated", "start-first"),
        GLOBAL("global", "stop-first"),
        JOB("replicated-job", "stop-first");

        private final String mode;
        private final String order;

        Shape(String mode, String order) {
            this.mode = mode;
            this.order = order;
        }

        private boolean allows(PlantedFault fault) {
            return switch (this) {
                case STOP_FIRST, START_FIRST -> true;
                // A global service whose constraints match no node has no tasks, and so no failure.
                case GLOBAL -> fault != PlantedFault.IMPOSSIBLE_CONSTRAINT;
                case JOB -> !fault.concernsPorts();
            };
        }
    }

    /** {@code converged} is the last release that has converged. */
    static PlantedRelease draw(RandomGenerator random, int version, Shape shape, Optional<PlantedRelease> converged) {
        List<PlantedFault> faults = List.of(PlantedFault.values()).stream()
                .filter(shape::allows)
                .filter(fault -> converged.isPresent() || !fault.concernsPorts())
                .toList();
        boolean works = random.nextInt(100) < (converged.isPresent() ? 25 : 75);
        PlantedFault fault = works ? PlantedFault.NONE : oneOf(random, faults);
        Optional<PlantedRelease> base = converged.filter(
                _ -> fault == PlantedFault.PORT_TYPO ? random.nextBoolean() : works && random.nextInt(4) == 0);
        int replicas = converged
                .filter(_ -> random.nextInt(3) > 0)
                .map(PlantedRelease::replicas)
                .orElseGet(() -> 1 + random.nextInt(MAX_REPLICAS));
        return new PlantedRelease(
                version,
                base.map(PlantedRelease::imageVersion).orElse(version),
                converged
                        .filter(_ -> random.nextBoolean())
                        .map(PlantedRelease::apiVersion)
                        .orElse(version),
                fault,
                shape,
                shape == Shape.GLOBAL ? NODES : replicas,
                oneOf(random, List.of("pause", "rollback", "continue")),
                Optional.of(oneOf(random, List.of("pause", "rollback", "keep"))).filter(_ -> random.nextBoolean()));
    }

    private static <T> T oneOf(RandomGenerator random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    String image() {
        return "shop/web:" + imageVersion;
    }

    int targetPort() {
        return fault == PlantedFault.PORT_TYPO ? PlantedFault.mistypedPort(version) : 80;
    }

    List<String> options() {
        var options = new ArrayList<>(List.of("--resolve-image=never", "--allow-pending"));
        onFailure.ifPresent(action -> options.add("--on-failure=" + action));
        return options;
    }

    String file() {
        var lines = new ArrayList<>(List.of(
                "services:",
                "  api: {image: 'shop/api:%d', command: [behave, good], deploy: {replicas: %d}}"
                        .formatted(apiVersion, API_REPLICAS),
                "  web:",
                "    image: " + image(),
                "    x-progress-deadline: 2m",
                "    command: [behave, '%s']".formatted(fault.behavior(version))));
        if (shape != Shape.JOB) {
            lines.add("    ports: ['9090:%d']".formatted(targetPort()));
        }
        if (fault == PlantedFault.BAD_HEALTH_CHECK) {
            lines.add("    healthcheck: {test: curl -f localhost}");
        }
        if (fault == PlantedFault.FAILED_MIGRATION) {
            lines.add("    x-pre-deploy: [behave, '%s']".formatted(Images.EXITS_WITH + PlantedFault.exitCode(version)));
        }
        lines.add("    deploy:");
        lines.add("      mode: " + shape.mode);
        if (shape != Shape.GLOBAL) {
            lines.add("      replicas: " + replicas);
        }
        if (shape != Shape.JOB) {
            lines.add("      update_config: {order: %s, failure_action: %s}".formatted(shape.order, failureAction));
        }
        if (fault == PlantedFault.IMPOSSIBLE_CONSTRAINT) {
            lines.add("      placement: {constraints: [node.labels.rack==r%d]}".formatted(version));
        }
        return String.join("\n", lines) + "\n";
    }
}
