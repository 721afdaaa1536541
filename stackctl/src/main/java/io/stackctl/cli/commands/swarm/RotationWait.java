package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Waits for a root CA rotation to complete and prints its progress. */
final class RotationWait {
    private final CommandContext context;
    private final ClusterClient client;
    private final boolean quiet;

    RotationWait(CommandContext context, ClusterClient client, boolean quiet) {
        this.context = context;
        this.client = client;
        this.quiet = quiet;
    }

    /**
     * Returns the new root certificate. {@code targetRoot} is the target certificate if the daemon reported it, otherwise
     * empty.
     */
    String run(String targetRoot) throws CommandException, ClusterException, InterruptedException {
        var message = "";
        var desired = targetRoot;
        while (true) {
            SwarmClient.Cluster cluster;
            try {
                cluster = client.swarm().cluster();
            } catch (ClusterException refused) {
                return rootAfterRefusal(desired, refused);
            }
            if (message.isEmpty()) {
                printNotice("desired root digest: " + digest(cluster.desiredRoot()));
            }
            desired = cluster.desiredRoot();
            if (!cluster.rotating()) {
                printNotice("  rotated TLS certificates:  " + cluster.nodes() + "/" + cluster.nodes() + " nodes");
                return cluster.root();
            }
            var progress = "  rotated TLS certificates:  " + cluster.renewedNodes() + "/" + cluster.nodes() + " nodes"
                    + (cluster.waitingFor().isEmpty()
                            ? ""
                            : "; waiting for " + String.join(", ", cluster.waitingFor()));
            if (!progress.equals(message)) {
                printNotice(progress);
                message = progress;
            }
            TimeUnit.NANOSECONDS.sleep(Limits.ROTATION_POLL_INTERVAL.toNanos());
        }
    }

    /** The rotation invalidates client certificates of the old root CA, so a refusal means that it has completed. */
    private String rootAfterRefusal(String desired, ClusterException refused)
            throws CommandException, ClusterException {
        boolean usesCertificate = context.host() instanceof HostAddress.Tcp;
        if (!usesCertificate || desired.isEmpty() || refused.reason() != ClusterException.Reason.REFUSED) {
            throw refused;
        }
        return desired;
    }

    private void printNotice(String line) {
        if (!quiet) {
            context.printNotice(line);
        }
    }

    /**
     * Returns the certificate's digest, computed as for join tokens. {@code pem} must be exactly the text that managers
     * return.
     */
    private static String digest(String pem) {
        return "sha256:" + Sha256.hex(pem.getBytes(StandardCharsets.UTF_8));
    }
}
