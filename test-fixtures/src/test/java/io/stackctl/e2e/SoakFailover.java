package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import java.time.Instant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The soak test's loss of a node whose volume has a standby. Failovers before {@code since} belong to earlier steps. */
record SoakFailover(LabCluster lab, SoakCluster cluster, SoakLedger ledger, Instant since) {
    void awaitNewCopy(String volume) {
        Await.until(volume + " has a new standby copy", LabCluster.LIMIT, () -> {
            var standby = standby(volume);
            return standby.path("State").asString("").equals("ready")
                    && StandbySite.time(standby, "DataAt").isAfter(since);
        });
    }

    /** Keeps the volume's node powered off until its standby has been promoted. */
    void loseNodeOf(String volume, boolean automatic) {
        awaitNewCopy(volume);
        var source = lab.member(cluster.location(SoakStack.qualified(volume)).orElseThrow());
        cluster.whilePoweredOff(source, () -> {
            if (!automatic) {
                cluster.runUnless(() -> hasFailedOver(volume), "volume", "promote", SoakStack.qualified(volume));
            } else {
                // Any command gives the step a chance to lose the leader too.
                cluster.run("volume", "ls");
            }
            Await.until(volume + " fails over", LabCluster.LIMIT, () -> hasFailedOver(volume));
        });
    }

    /** Lets the volume lack the writes that the cluster has announced as lost, if any. */
    void acceptAnnouncedLoss(String volume) {
        if (hasFailedOver(volume)) {
            var failover = standby(volume).path("LastFailover");
            ledger.mayLose(volume, StandbySite.time(failover, "DataAt"), StandbySite.time(failover, "At"));
        }
    }

    private boolean hasFailedOver(String volume) {
        var failover = standby(volume).path("LastFailover");
        return !failover.isMissingNode() && StandbySite.time(failover, "At").isAfter(since);
    }

    private JsonNode standby(String volume) {
        return JsonMapper.shared()
                .readTree(cluster.query("volume", "inspect", SoakStack.qualified(volume)))
                .path(0)
                .path("Standby");
    }
}
