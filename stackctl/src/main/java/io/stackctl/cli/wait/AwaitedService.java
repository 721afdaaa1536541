package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cli.progress.ServiceProgress;
import io.stackctl.cli.progress.StackView;
import io.stackctl.cluster.Stack;
import io.stackctl.report.Expectation;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.StackStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A single service that a command waits for.
 *
 * @param verb the operation, such as {@code update}
 */
public record AwaitedService(String id, String name, String verb) implements Awaited {
    public static final String UPDATE = "update";
    public static final String SCALING = "scaling";

    @Override
    public StackFeed watch(ClusterClient client) {
        return client.watchService(id, name);
    }

    @Override
    public StackView view(StackStatus status, Expectation expected) {
        return ServiceProgress.view(status, expected);
    }

    @Override
    public List<ProgressEvent> events(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        return ServiceProgress.events(before, after, expected);
    }

    @Override
    public String operation() {
        return verb + " of service " + name;
    }

    @Override
    public String convergedMessage(Duration elapsed) {
        return "verify: Service " + name + " converged";
    }

    @Override
    public String supersededMessage(long newerRevision) {
        return operation() + " was superseded by a newer update";
    }

    @Override
    public String removedMessage() {
        return "service " + name + " was removed in the meantime";
    }

    @Override
    public String progressCommand() {
        return "stackctl service ps " + name;
    }

    /**
     * Suggests a rollback only after an update or scaling. After a creation or a rollback, there is no previous spec to
     * return to.
     */
    @Override
    public ReleaseFacts.Scope scope() {
        return UPDATE.equals(verb) || SCALING.equals(verb)
                ? ReleaseFacts.Scope.SERVICE_UPDATE
                : ReleaseFacts.Scope.SERVICE;
    }

    @Override
    public Optional<Stack> history(ClusterClient client) {
        return Optional.empty();
    }
}
