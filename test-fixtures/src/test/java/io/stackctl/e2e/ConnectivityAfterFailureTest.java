package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After nodes recover from a failure, every name and port routes to running tasks and none to removed ones. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ConnectivityAfterFailureTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;
    private Member manager;
    private ClusterConnectivity paths;

    @BeforeEach
    void deploy() {
        cluster = LAB.cluster();
        manager = cluster.member(1);
        paths = new ClusterConnectivity(cluster);
        paths.deploy(manager);
    }

    @Test
    void hostsThatWereRebootedAreWhereTheirTasksAre() {
        for (var member : List.of(cluster.member(2), cluster.member(5))) {
            member.host().powerOff();
            member.powerOn();
        }
        cluster.awaitWhole();
        paths.await(manager);
    }

    /** The other nodes are not told; they detect the address that the worker connects from. */
    @Test
    void aWorkerThatReturnsWithAnotherAddressIsReachedThere() {
        var worker = cluster.member(4);
        var before = worker.host().address();
        worker.host().powerOff();
        worker.host().takeAddress(104);
        worker.powerOn();
        cluster.awaitWhole();
        assertThat(worker.host().address()).isNotEqualTo(before);
        paths.deploy(manager);
    }

    @Test
    void aWorkerThatReturnsWithoutItsDiskIsAnotherNode() {
        var worker = cluster.member(5);
        var former = cluster.node(manager, worker).id();
        worker.comeBackWithoutData();
        worker.prune();
        manager.good("node", "rm", "--force", former);
        cluster.join(manager, worker);
        cluster.awaitWhole();
        paths.await(manager);
    }

    @Test
    void whatAManagerThatContinuesAloneHasLeftIsReached() {
        var survivor = cluster.member(3);
        var lost = cluster.managersBut(survivor);
        lost.forEach(member -> member.host().powerOff());
        survivor.good("cluster", "recover");
        lost.forEach(Member::comeBackWithoutData);
        lost.forEach(Member::prune);
        lost.forEach(member -> cluster.join(survivor, member));
        cluster.awaitWhole();
        paths.await(survivor);
    }
}
