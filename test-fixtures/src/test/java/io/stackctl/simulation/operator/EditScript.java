package io.stackctl.simulation.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates single-field edits of one service, between changes to the nodes that it runs on. */
public final class EditScript {
    private static final List<String> ALL_FIELDS = SpecValues.paths();

    /** Drawn more often, because most other fields have the same effect: they replace the container. */
    private static final List<String> POLICIES = ALL_FIELDS.stream()
            .filter(path -> path.matches("(restart|update|rollback)\\..*|timings.drain"))
            .toList();

    private static final List<String> PLACEMENT = List.of(
            "placement.constraints.value",
            "placement.constraints.operator",
            "placement.maxReplicasPerNode",
            "resources.reservation.memoryBytes",
            "mode.Replicated.replicas");

    private static final List<String> VOLUME = ALL_FIELDS.stream()
            .filter(path -> path.startsWith("container.mounts.Volume."))
            .toList();

    private final SplittableRandom random;
    private final List<EditCommand> script = new ArrayList<>();

    private EditScript(long seed) {
        random = new SplittableRandom(seed * 67 + 29);
    }

    public static List<EditCommand> of(long seed) {
        var generator = new EditScript(seed);
        generator.begin();
        for (int i = 0; i < 8; i++) {
            generator.act();
        }
        return List.copyOf(generator.script);
    }

    private void begin() {
        if (random.nextInt(4) == 0) {
            add("project");
        }
        add("set " + assignment(PLACEMENT));
        add("set " + assignment(POLICIES));
        add("set " + assignment(List.of("update.order", "update.onFailure", "restart.maxAttempts")));
        if (random.nextInt(4) == 0) {
            add("set mode Global");
        } else if (random.nextInt(12) == 0) {
            add("set mode.ReplicatedJob.completions 1");
        }
        if (random.nextInt(4) == 0) {
            add("set timings.progressDeadline 600s");
        }
        if (random.nextInt(8) == 0) {
            add("set " + assignment(VOLUME));
        }
        add("deploy");
        add("wait 30");
    }

    private void act() {
        String node = "n" + random.nextInt(EditScenario.NODES);
        switch (random.nextInt(25)) {
            case 0, 1, 2 -> edit(ALL_FIELDS);
            case 3, 4 -> edit(POLICIES);
            case 5, 6, 7 -> edit(PLACEMENT);
            case 8 -> edit(List.of("container.image", "forceUpdate"));
            case 9 -> edit(List.of("update.order", "restart.maxAttempts", "restart.condition"));
            case 10, 11 -> add("drain " + node);
            case 12 -> {
                add("activate " + node);
                add("rebalance");
            }
            case 13, 14 -> add("label " + node + " " + pick(List.of("east", "west")));
            case 15, 16 ->
                add("break " + node + " " + pick(List.of("broken", "broken", "late", "hanging", "slow", "worker")));
            case 17 -> add(pick(List.of("repair ", "crash ", "reboot ")) + node);
            case 18 -> add("lose " + node + " " + pick(List.of(5, 40)));
            case 19 -> {
                add("set " + assignment(List.of("container.image", "forceUpdate")));
                add("canary");
            }
            case 20 -> add("move " + node);
            case 21 -> loseDependency();
            default -> add(pick(List.of("rollback", "rebalance", "deploy", "elect", "promote")));
        }
        add("wait " + pick(List.of(1, 5, 20, 60, 60)));
    }

    /** Every replica fails for a while, as when a database outside the stack is down. */
    private void loseDependency() {
        for (int node = 0; node < EditScenario.NODES; node++) {
            add("break n" + node + " broken");
            add("crash n" + node);
        }
        add("wait " + pick(List.of(5, 40)));
        for (int node = 0; node < EditScenario.NODES; node++) {
            add("repair n" + node);
        }
    }

    private void edit(List<String> fields) {
        if (random.nextInt(4) == 0) {
            add("update " + assignment(fields));
            return;
        }
        add("set " + assignment(fields));
        add("deploy");
    }

    private String assignment(List<String> fields) {
        String field = pick(fields);
        return field + " " + pick(SpecValues.of(field));
    }

    private void add(String command) {
        script.add(EditCommand.parse(command));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
