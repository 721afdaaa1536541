package io.stackctl.cli.completion;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.NamedContexts.NamedContext;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Looks up the names of existing objects for completion. */
public final class ClusterNames {
    private static final Map<String, NameQuery> QUERIES = Map.of(
            "STACK",
            client -> client.stacks().stream()
                    .map(summary -> summary.stack().name())
                    .toList(),
            "SERVICE",
            client -> client.services(Optional.empty(), List.of()).services().stream()
                    .map(ServiceState::name)
                    .toList(),
            "NODE",
            client -> client.nodes().nodes().stream()
                    .map(node -> node.description().hostname())
                    .toList(),
            "NETWORK",
            client -> client.networks().list().stream().map(NetworkState::name).toList(),
            "VOLUME",
            client -> client.volumes().list(List.of(), false).volumes().stream()
                    .map(VolumeState::name)
                    .toList(),
            "REPOSITORY",
            client -> client.backups().describe().repositories().stream()
                    .map(BackupRepository::name)
                    .toList(),
            "SECRET",
            client -> secretOrConfigNames(client, ContentKind.SECRET),
            "CONFIG",
            client -> secretOrConfigNames(client, ContentKind.CONFIG));

    /** For all lookups together, because the user's shell is blocked meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Duration STOP_TIMEOUT = Duration.ofMillis(500);

    private final CommandContext context;
    private final Deadline deadline = Deadline.after(TIMEOUT);

    private interface NameQuery {
        List<String> query(ClusterClient client) throws ClusterException, InterruptedException;
    }

    public ClusterNames(CommandContext context) {
        this.context = context;
    }

    private static List<String> secretOrConfigNames(ClusterClient client, ContentKind kind)
            throws ClusterException, InterruptedException {
        return client.contents(kind, List.of()).contents().stream()
                .map(StoredContent::name)
                .toList();
    }

    /**
     * Returns the sorted names of the objects that a parameter label, such as {@code STACK}, refers to. The list is
     * empty if the label is unknown or the cluster does not respond in time.
     */
    public List<String> lookUp(String label) {
        if (deadline.hasExpired()) {
            return List.of();
        }
        var names = new FutureTask<>(() -> sortedNames(label));
        var thread = Thread.ofPlatform().daemon().name("completion").start(names);
        try {
            if (thread.join(deadline.remaining())) {
                return names.get();
            }
            // The interruption stops ssh, which would otherwise outlive this process.
            thread.interrupt();
            var _ = thread.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("cannot look up the names for " + label, bug.getCause());
        }
        return List.of();
    }

    private List<String> sortedNames(String label) {
        try {
            return query(label).stream().distinct().sorted().toList();
        } catch (CommandException | ClusterException unavailable) {
            return List.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<String> query(String label) throws CommandException, ClusterException, InterruptedException {
        if (label.equals("CONTEXT")) {
            return context.contexts().all().stream().map(NamedContext::name).toList();
        }
        var query = QUERIES.get(label);
        if (query == null) {
            return List.of();
        }
        try (var client = context.connect()) {
            return query.query(client);
        }
    }
}
