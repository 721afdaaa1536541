package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.commands.stack.RemovalWait;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.PlainTextHazards;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Migrates one stack. Everything is prepared while the old stack is running. If both stacks can run together, the old
 * one is stopped after the new one has started. If they would conflict over a port or volume, the old one is stopped
 * just before the new one starts. If the new stack fails, it is removed and the old stack is restarted.
 */
final class StackMigration {
    private final CommandContext context;
    private final ClusterClient client;
    private final OldSwarm swarm;
    private final String stack;
    private final OldServices oldServices;
    private final WaitOptions wait;

    StackMigration(CommandContext context, ClusterClient client, OldSwarm swarm, String stack, WaitOptions wait) {
        this.context = context;
        this.client = client;
        this.swarm = swarm;
        this.stack = stack;
        this.oldServices = new OldServices(swarm, stack);
        this.wait = wait;
    }

    /** {@code credentials} holds registry credentials; {@code images} holds candidates for the task that reads secrets. */
    ExitCode run(ImportedStack imported, SortedMap<String, String> credentials, List<String> images)
            throws CommandException, ClusterException, InterruptedException {
        if (!imported.secrets().isEmpty()) {
            context.printNotice(stack + ": reading " + imported.secrets().size() + " secrets from the old swarm");
        }
        var secrets = SecretTask.read(swarm, imported.secrets(), images);
        createSharedObjects(imported, secrets);
        var refreshed = StackReader.read(swarm, stack, ExistingObjects.in(client));
        secrets.keySet().retainAll(refreshed.secrets().keySet());
        var request = StackRequest.of(context, refreshed, secrets, credentials);
        // Fails if the stack cannot be scheduled, before any running service is affected.
        var _ = client.plan(request);
        try (var lock = lock()) {
            return cutOver(request, lock, refreshed.conflicts());
        }
    }

    private StackLock lock() throws ClusterException, InterruptedException {
        return client.lock(
                List.of(stack),
                StackInput.author(context),
                "import",
                io.stackctl.cli.framework.Limits.LOCK_TIMEOUT,
                holder -> context.printNotice("waiting: " + holder));
    }

    /** Creates the objects that several stacks share. As in the old swarm, no stack owns them. */
    private void createSharedObjects(ImportedStack imported, SortedMap<String, Bytes> secrets)
            throws ClusterException, InterruptedException {
        for (var network : imported.sharedNetworks()) {
            // A network that cannot be encrypted already carries plain text in the swarm.
            client.networks()
                    .create(network, List.of(PlainTextHazards.token(network.name())))
                    .warnings()
                    .forEach(context::printNotice);
        }
        for (var config : imported.configs().values()) {
            if (imported.sharedSecretsAndConfigs().contains(config.name())) {
                var _ = client.create(ContentKind.CONFIG, config);
            }
        }
        for (var secret : secrets.entrySet()) {
            var name = secret.getKey();
            if (imported.sharedSecretsAndConfigs().contains(name)) {
                var labels = OldSwarm.findByName(swarm.secrets(), name)
                        .map(OldSwarm::labels)
                        .orElseGet(TreeMap::new);
                var _ = client.create(ContentKind.SECRET, new Requests.Content(name, labels, secret.getValue(), ""));
            }
        }
    }

    private ExitCode cutOver(Requests.Deploy request, StackLock lock, List<String> conflicts)
            throws CommandException, ClusterException, InterruptedException {
        boolean stopFirst = !conflicts.isEmpty();
        boolean migrated = false;
        try (var _ = new Interruption(this::onInterrupt)) {
            if (stopFirst) {
                context.printNotice(stack + ": stopping the old stack first, because both stacks need "
                        + String.join(", ", conflicts));
                oldServices.stop(wait.timeLimit());
            }
            var deployed = client.deploy(request, lock);
            deployed.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
            var printer = wait.printer(context, stack);
            var code = new DeployWait(
                            context,
                            client,
                            new AwaitedStack(stack),
                            deployed.expectation(),
                            printer,
                            wait.rolloutTimeout())
                    .run();
            migrated = code == ExitCode.SUCCESS;
            if (migrated && !stopFirst) {
                oldServices.stop(wait.timeLimit());
            }
            return code;
        } finally {
            if (!migrated) {
                context.printNotice(stack + ": rolling back to the old stack");
                rollBack(lock);
            }
        }
    }

    private void onInterrupt() {
        context.terminal()
                .err()
                .println("\ninterrupted: " + stack
                        + " may be stopped in the old swarm. To restart it there, run the same command with --back "
                        + "instead of --deploy");
    }

    /**
     * Undoes the migration: removes the stack from this cluster and restarts the old stack. Returns false, and changes
     * nothing, if this cluster's stack has the same name but was not imported.
     */
    boolean rollBack() throws CommandException, ClusterException, InterruptedException {
        try (var lock = lock()) {
            if (isUnrelated()) {
                return false;
            }
            rollBack(lock);
            return true;
        }
    }

    /**
     * Whether this cluster's stack merely has the same name and was not imported. Checks both clusters, because an
     * interrupted import may have only stopped the old stack, or only deployed the new one.
     */
    private boolean isUnrelated() throws ClusterException, InterruptedException {
        return !oldServices.isAnyMigrated()
                && client.stacks().stream()
                        .filter(existing -> existing.stack().name().equals(stack))
                        .anyMatch(existing -> existing.stack().revisions().stream()
                                .noneMatch(revision -> revision.origin() instanceof RevisionOrigin.Imported));
    }

    private void rollBack(StackLock lock) throws CommandException, ClusterException, InterruptedException {
        var removed = client.removeStacks(List.of(stack), lock);
        if (removed.getNotFoundList().isEmpty()) {
            var code = new RemovalWait(context, client, wait).run(List.of(stack), new Revision(removed.getRevision()));
            if (code != ExitCode.SUCCESS) {
                throw CommandException.error(
                        "stack " + stack + " is still running in this cluster, so the old stack was not restarted");
            }
        }
        oldServices.restart();
    }
}
