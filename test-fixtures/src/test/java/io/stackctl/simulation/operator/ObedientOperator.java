package io.stackctl.simulation.operator;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Types the first command that a waiting task or a refusal suggests about a volume. The command must be accepted, must
 * not lead back to the same advice, and must leave every copy in place. Like a user, it sees only the text.
 */
public record ObedientOperator(World world, Operator operator) {
    private static final Pattern COMMAND = Pattern.compile("`stackctl ((?:volume|backup restore|node update) [^`]+)`");
    private static final Duration REACTION = Duration.ofSeconds(3);

    /** Runs the script, and follows the advice that appears after each of its commands. */
    void followDuring(List<OperatorCommand> script) {
        for (OperatorCommand command : script) {
            boolean refused = !operator.run(command);
            if (!world.weather.equals(FaultRates.FINE)) {
                continue;
            }
            if (refused && command instanceof OperatorCommand.Deploy) {
                followRefusal(command);
            } else {
                waitingAdvice().stream().findFirst().ifPresent(this::followWait);
            }
        }
    }

    private void followRefusal(OperatorCommand deploy) {
        String advice = operator.refusal();
        if (follow(advice)) {
            Violation.unless(
                    operator.run(deploy) || !operator.refusal().equals(advice), "the refusal returns: %s", advice);
        }
    }

    private void followWait(String advice) {
        world.settle(REACTION);
        if (waitingAdvice().contains(advice) && follow(advice)) {
            world.settle(REACTION);
            Violation.unless(!waitingAdvice().contains(advice), "the advice returns: %s", advice);
        }
    }

    private List<String> waitingAdvice() {
        return world.tasks().stream()
                .filter(task -> task.shouldRun())
                .flatMap(task -> task.volumeWait().stream())
                .filter(text -> COMMAND.matcher(text).find())
                .toList();
    }

    /** Returns false if the message has no command that applies. */
    public boolean follow(String message) {
        var match = COMMAND.matcher(message);
        if (!match.find() || !applies(message) || hasUnnoticedFailure()) {
            return false;
        }
        List<String> words = List.of(match.group(1).split(" "));
        Set<String> copies = copies();
        Violation.unless(type(words), "the first command is refused: %s", message);
        world.settle(Duration.ofMillis(100));
        Violation.unless(copies().containsAll(copies), "a copy is gone after following: %s", message);
        world.coverage.count("advice followed: " + words.get(0) + " " + words.get(1));
        return true;
    }

    /** The simulation has no host that rejoins, and the agent's advice about a lost volume depends on what the user has saved. */
    private static boolean applies(String message) {
        return !message.contains("if its host has rejoined") && !message.contains("if it has a backup");
    }

    /** Advice cannot allow for a failure that the cluster has yet to see. */
    private boolean hasUnnoticedFailure() {
        return world.agents.values().stream().anyMatch(agent -> !agent.volumes.lost.isEmpty())
                || world.state.nodes().values().anyMatch(node -> world.down(node.id()) == isReady(node));
    }

    private static boolean isReady(Node node) {
        return node.status().state() == Node.State.READY;
    }

    private boolean type(List<String> command) {
        var words = new ArrayList<>(command.subList(2, command.size()));
        boolean force = words.remove("--force");
        boolean useExisting = words.remove("--use-existing");
        Optional<NodeId> copy = option(words, "--from").or(() -> option(words, "--node"));
        Violation.unless(!words.contains("--replace"), "the first command overwrites data: %s", command);
        String volume = words.getFirst();
        return switch (command.get(0) + " " + command.get(1)) {
            case "node update" -> operator.run(new OperatorCommand.Drain(index(words.getLast()), false));
            case "backup restore" -> operator.run(new OperatorCommand.Restore(volume, -1, false));
            case "volume promote" -> operator.run(new OperatorCommand.PromoteVolume(volume, force));
            case "volume forget" -> operator.volumes().forget(volume, copy.or(() -> onlyCopy(volume)));
            case "volume move" -> move(volume, copy.or(() -> onlyCopy(volume)), words.getLast(), useExisting);
            default -> throw new Violation("the first command is not known to keep the data: " + command);
        };
    }

    private boolean move(String volume, Optional<NodeId> from, String target, boolean useExisting) {
        List<NodeId> targets = target.equals("NODE")
                ? world.state
                        .nodes()
                        .values()
                        .filter(Node::takesNewTasks)
                        .map(Node::id)
                        .toList()
                : List.of(new NodeId(target));
        return targets.stream()
                .anyMatch(to -> useExisting
                        ? operator.volumes().useExisting(volume, from, to)
                        : operator.volumes().move(volume, from, to, false));
    }

    /** The commands refuse to choose among several copies. */
    private Optional<NodeId> onlyCopy(String volume) {
        return world.state
                .volumes()
                .get(volume)
                .map(LocalVolume::nodes)
                .filter(nodes -> nodes.size() == 1)
                .map(nodes -> nodes.first());
    }

    private static Optional<NodeId> option(List<String> words, String name) {
        int position = words.indexOf(name);
        if (position < 0) {
            return Optional.empty();
        }
        words.remove(position);
        return Optional.of(new NodeId(words.remove(position)));
    }

    private static int index(String node) {
        return Integer.parseInt(node.substring(1));
    }

    private Set<String> copies() {
        var copies = new TreeSet<String>();
        for (LocalVolume volume : world.state.volumes()) {
            volume.copies().forEach((node, copy) -> {
                if (copy != LocalVolume.Copy.INCOMPLETE) {
                    copies.add(volume.name() + " on " + node.value());
                }
            });
        }
        return copies;
    }
}
