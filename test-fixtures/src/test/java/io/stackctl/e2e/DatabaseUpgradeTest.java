package io.stackctl.e2e;

import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades three managers from the previous release under the soak test's workload, in which clients write to PostgreSQL
 * and to files that have standbys. Every acknowledged write is checked after each node.
 */
@Tag("cluster")
class DatabaseUpgradeTest {
    @TempDir
    private Path directory;

    private final SoakLedger ledger = new SoakLedger();

    @ParameterizedTest(name = "leader first: {0}")
    @ValueSource(booleans = {false, true})
    void noWriteIsLostAndTheStandbyCanBePromotedAfterward(boolean leaderFirst) {
        try (var lab = LabCluster.found(Lab.start(3), 3, FormerBuild.of(FormerBuild.PREVIOUS));
                var client = new SoakClient(lab.lab(), ledger)) {
            try {
                upgradeAndFailOver(lab, client, leaderFirst);
            } finally {
                lab.keepLogs("database-upgrade");
            }
        }
    }

    private void upgradeAndFailOver(LabCluster lab, SoakClient client, boolean leaderFirst) {
        var log = new SoakLog(directory.resolve("commands.log"));
        var cluster = new SoakCluster(lab, log);
        cluster.beginStep(Optional.empty(), 0);
        var operator = new SoakOperator(lab, cluster, client, ledger, directory);
        operator.verify();
        new SoakFailover(lab, cluster, ledger, Instant.now()).awaitNewCopy(SoakStack.DATABASE_VOLUME);

        var leader = lab.leader();
        var order = new ArrayList<>(lab.managersBut(leader));
        order.add(leaderFirst ? 0 : order.size(), leader);
        for (var member : order) {
            member.upgrade();
            operator.verify();
            log.print("upgraded %s (%d writes verified)".formatted(member.name(), ledger.verified()));
        }

        var failover = new SoakFailover(lab, cluster, ledger, Instant.now());
        failover.loseNodeOf(SoakStack.DATABASE_VOLUME, false);
        failover.acceptAnnouncedLoss(SoakStack.DATABASE_VOLUME);
        operator.verify();
    }
}
