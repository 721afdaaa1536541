package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cli.progress.ProgressEvents;
import io.stackctl.cli.progress.StackView;
import io.stackctl.cluster.Stack;
import io.stackctl.report.Expectation;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.StackStatus;
import io.stackctl.template.TerminalText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A stack that a command waits for.
 *
 * @param verb the operation, such as {@code deploy}
 * @param release the commit and the message of the deploy; empty if it has no commit
 */
public record AwaitedStack(String name, String verb, String release) implements Awaited {
    private static final int MAX_SHOWN_MESSAGE = 50;
    private static final String DEPLOY = "deploy";

    public AwaitedStack(String name) {
        this(name, DEPLOY);
    }

    public AwaitedStack(String name, String verb) {
        this(name, verb, "");
    }

    public static AwaitedStack ofDeploy(Requests.Deploy request) {
        String message = TerminalText.singleLine(TerminalText.shorten(request.message(), MAX_SHOWN_MESSAGE));
        String release = request.gitRevision()
                .map(commit -> (RevisionRows.shortCommit(commit) + " " + message).strip())
                .orElse("");
        return new AwaitedStack(request.stack().name(), DEPLOY, release);
    }

    @Override
    public StackFeed watch(ClusterClient client) {
        return client.watch(name, false);
    }

    @Override
    public StackView view(StackStatus status, Expectation expected) {
        StackView view = StackView.of(status, expected);
        // Without a change, the revision is that of an earlier deploy.
        return release.isEmpty() || !expected.changed() ? view : view.named(release);
    }

    @Override
    public List<ProgressEvent> events(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        return ProgressEvents.between(before, after, expected);
    }

    @Override
    public String operation() {
        return verb + " of " + name;
    }

    @Override
    public String convergedMessage(Duration elapsed) {
        return "converged in " + Durations.brief(elapsed);
    }

    @Override
    public String supersededMessage(long newerRevision) {
        return operation() + " was superseded by revision " + newerRevision;
    }

    @Override
    public String removedMessage() {
        return "stack " + name + " was removed "
                + (verb.equals(DEPLOY) ? "while it was being deployed" : "in the meantime");
    }

    @Override
    public String progressCommand() {
        return "stackctl ps " + name;
    }

    @Override
    public Optional<Stack> history(ClusterClient client) throws InterruptedException {
        try {
            return client.stack(name);
        } catch (ClusterException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public ReleaseFacts.Scope scope() {
        return ReleaseFacts.Scope.STACK;
    }
}
