package io.stackctl.release;

import io.stackctl.cluster.AcceptedCommand;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The rules by which a stack's deploys and removals take effect in the order of their starts, however long each one builds or waits. */
public final class CommandOrder {
    /** A deploy is checked against this many of the cluster's latest commands, of which repeated ones count once. */
    public static final int MAX_REMEMBERED = 1000;

    private CommandOrder() {}

    /** The accepted commands of the same stack that started after this one. */
    public static List<AcceptedCommand> laterThan(AcceptedCommand command, ClusterState state) {
        return state.acceptedCommands()
                .values()
                .filter(other ->
                        other.stack().equals(command.stack()) && command.start().isBefore(other.start()))
                .toList();
    }

    /**
     * Selects the services that the {@code earlier} deploy may no longer change. If the two deploys share a service, they are versions of
     * the same files, so the later one has also decided that the services that it lacks are not wanted.
     */
    public static Predicate<String> decidedBy(AcceptedCommand later, AcceptedCommand earlier) {
        var included = new TreeSet<>(later.services());
        var skipped = new TreeSet<>(later.skipped());
        boolean decidesOthers = later.kind() != AcceptedCommand.Kind.DEPLOY
                || earlier.services().stream().anyMatch(included::contains);
        return service -> included.contains(service) || (decidesOthers && !skipped.contains(service));
    }

    /** Returns the changes that remember the command, and forget those that it makes redundant or that exceed the limit. */
    public static List<Change> remember(AcceptedCommand command, ClusterState state) {

        var changes = new ArrayList<Change>();
        state.acceptedCommands()
                .values()
                .filter(other -> replaces(command, other))
                .forEach(other -> changes.add(new Change.RemoveAcceptedCommand(other.key())));
        if (changes.isEmpty() && state.acceptedCommands().size() >= MAX_REMEMBERED) {
            state.acceptedCommands()
                    .values()
                    .min(Comparator.comparing(AcceptedCommand::start))
                    .ifPresent(oldest -> changes.add(new Change.RemoveAcceptedCommand(oldest.key())));
        }
        changes.add(new Change.PutAcceptedCommand(command));
        return List.copyOf(changes);
    }

    /** Whether the change only records commands or deploy files, and so is nothing that a user has changed. */
    public static boolean isBookkeeping(Change change) {
        return change instanceof Change.PutAcceptedCommand
                || change instanceof Change.RemoveAcceptedCommand
                || change instanceof Change.PutDeployRecord
                || change instanceof Change.RemoveDeployRecord;
    }

    private static boolean replaces(AcceptedCommand command, AcceptedCommand other) {
        return other.stack().equals(command.stack())
                && other.start().isBefore(command.start())
                && (command.kind() == AcceptedCommand.Kind.REMOVAL
                        || (command.kind() == other.kind()
                                && command.services().equals(other.services())
                                && command.skipped().equals(other.skipped())));
    }
}
