package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cli.progress.StackView;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.report.Expectation;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stack or service that a command waits for, and the messages about it. */
public sealed interface Awaited permits AwaitedStack, AwaitedService {
    StackFeed watch(ClusterClient client);

    StackView view(StackStatus status, Expectation expected);

    List<ProgressEvent> events(Optional<StackStatus> before, StackStatus after, Expectation expected);

    /** The name, such as {@code demo}. */
    String name();

    /** The operation, such as {@code deploy of demo}. */
    String operation();

    /** The success message; {@code elapsed} is the time since the wait began. */
    String convergedMessage(Duration elapsed);

    /** The message for a change that was superseded by revision or version {@code newerRevision}. */
    String supersededMessage(long newerRevision);

    String removedMessage();

    /** The command that lists the tasks. */
    String progressCommand();

    /** The stack with its history. Empty for a service, and if it cannot be read, which must not change the exit code. */
    Optional<Stack> history(ClusterClient client) throws InterruptedException;

    /** Reads the history only if it can change the verdict. */
    default Verdict verdict(ClusterClient client, StackStatus status, Expectation expected)
            throws InterruptedException {
        Verdict verdict = Verdict.of(status, expected);
        return verdict instanceof Verdict.Degraded ? Verdict.of(status, expected, history(client)) : verdict;
    }

    /** The specs of all tasks. Empty if they cannot be read, which must not change the exit code. */
    default Map<SpecKey, ServiceSpec> taskSpecs(ClusterClient client) throws InterruptedException {
        try {
            return (scope() == ReleaseFacts.Scope.STACK
                            ? client.tasks(Optional.of(name()), List.of())
                            : client.tasks(Optional.empty(), List.of(name())))
                    .specs();
        } catch (ClusterException unreachable) {
            return Map.of();
        }
    }

    ReleaseFacts.Scope scope();

    /** The command that follows a rollout after the wait has ended. */
    default String followCommand() {
        return scope().followCommand(name());
    }
}
