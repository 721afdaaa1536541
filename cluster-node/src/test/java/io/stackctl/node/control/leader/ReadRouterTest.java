package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.wire.StaleRead;
import io.stackctl.wire.proto.ControlGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which manager serves a call, and how stale the response may be. */
@Tag("slow")
class ReadRouterTest {
    private static final String READ = ControlGrpc.getListStacksMethod().getFullMethodName();
    private static final String WRITE = ControlGrpc.getDeployMethod().getFullMethodName();

    /** A set of managers whose quorum the test controls. */
    private static final class Majority implements Quorum {
        private final AtomicInteger silent = new AtomicInteger();
        private final AtomicInteger requested = new AtomicInteger();

        @Override
        public Optional<Peer> leader() {
            return Optional.empty();
        }

        @Override
        public List<Peer> voters() {
            return List.of();
        }

        @Override
        public List<Peer> possibleVoters() {
            return List.of();
        }

        @Override
        public boolean wasRemovedByRecovery(Peer other) {
            return false;
        }

        @Override
        public List<Peer> responsiveVoters() {
            return List.of();
        }

        @Override
        public ChangeResult add(Peer voter, Duration limit) {
            throw new AssertionError("a read changes nothing");
        }

        @Override
        public ChangeResult remove(Peer voter, Duration limit) {
            throw new AssertionError("a read changes nothing");
        }

        @Override
        public boolean transferLeadership(Duration limit) {
            throw new AssertionError("a read changes nothing");
        }

        @Override
        public ChangeResult forceSingleVoter() {
            throw new AssertionError("a read changes nothing");
        }

        /** The first requests get no response, as during an election. */
        @Override
        public boolean confirmLeadership(Duration limit) {
            return true;
        }

        @Override
        public boolean awaitFresh(Duration limit) {
            requested.incrementAndGet();
            return silent.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
        }
    }

    private final Majority majority = new Majority();
    private final Freshness freshness = new Freshness(() -> Optional.of(majority));
    private final ReadRouter reads = new ReadRouter(new NodeId("m1"), ReadRouterTest::state, freshness);

    private static ClusterState state() {
        var settings = ClusterSettings.INITIAL;
        var founded = new ClusterSettings(
                Optional.of(new ClusterId("c1")),
                settings.format(),
                settings.taskHistory(),
                settings.addressPools(),
                settings.poolPrefix(),
                settings.lastSubnet(),
                settings.nodeDownAfter(),
                settings.contentKey());
        return ClusterState.EMPTY.with(new Change.PutSettings(founded)).restoredAs(new Revision(812), Instant.EPOCH);
    }

    private static Metadata stale() {
        var headers = new Metadata();
        headers.put(StaleRead.REQUESTED, "yes");
        return headers;
    }

    private static Metadata headers(ReadRouter.ReadRoute path) {
        assertThat(path).isInstanceOf(ReadRouter.ReadRoute.Local.class);
        return ((ReadRouter.ReadRoute.Local) path).headers();
    }

    private static Status refusal(ReadRouter.ReadRoute path) {
        assertThat(path).isInstanceOf(ReadRouter.ReadRoute.Refused.class);
        return ((ReadRouter.ReadRoute.Refused) path).failure().getStatus();
    }

    @Test
    void aReadGetsAResponseHereOnceAMajorityReportedThatTheStateIsNew() throws Exception {
        majority.silent.set(3);
        assertThat(headers(reads.route(READ, new Metadata())).keys()).isEmpty();
        assertThat(majority.requested).hasValue(4);
    }

    @Test
    void whichManagersRespondIsReportedByTheLeader() throws Exception {
        var nodes = ControlGrpc.getListNodesMethod().getFullMethodName();
        assertThat(reads.route(nodes, new Metadata())).isInstanceOf(ReadRouter.ReadRoute.OnLeader.class);
        assertThat(reads.route(nodes, stale())).isInstanceOf(ReadRouter.ReadRoute.Local.class);
        majority.silent.set(Integer.MAX_VALUE);
        assertThat(refusal(reads.route(nodes, new Metadata())).getDescription()).contains("--stale");
    }

    @Test
    void aFormerLeaderServesNoReadThatAnotherManagerPassedOnToIt() throws Exception {
        assertThat(reads.mayServe(READ)).isTrue();
        majority.silent.set(Integer.MAX_VALUE);
        assertThat(reads.mayServe(READ)).isFalse();
        assertThat(reads.mayServe(WRITE)).isTrue();
    }

    @Test
    void aReadThatNoQuorumConfirmsIsRefusedWithWhatHelps() throws Exception {
        majority.silent.set(Integer.MAX_VALUE);
        var refused = refusal(reads.route(READ, new Metadata()));
        assertThat(refused.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(refused.getDescription())
                .contains("more than half of the managers")
                .contains("--stale");
    }

    @Test
    void aStaleReadQueriesNothingAndReportsHowOldItIs() throws Exception {
        var first = headers(reads.route(READ, stale()));
        assertThat(first.get(StaleRead.MANAGER)).isEqualTo("m1");
        assertThat(first.get(StaleRead.REVISION)).isEqualTo("812");
        assertThat(first.get(StaleRead.AGE_MILLIS)).isEmpty();
        assertThat(majority.requested).hasValue(0);

        assertThat(freshness.await(Duration.ZERO)).isTrue();
        assertThat(headers(reads.route(READ, stale())).get(StaleRead.AGE_MILLIS))
                .matches("\\d+");
    }

    @Test
    void aManagerThatKnowsNothingYetDoesNotServeAStaleRead() throws Exception {
        var empty = new ReadRouter(new NodeId("m1"), () -> ClusterState.EMPTY, freshness);
        assertThat(refusal(empty.route(READ, stale())).getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    }

    @Test
    void aWriteGoesToTheLeaderAndIsNeverStale() throws Exception {
        assertThat(reads.route(WRITE, new Metadata())).isInstanceOf(ReadRouter.ReadRoute.OnLeader.class);
        assertThat(refusal(reads.route(WRITE, stale())).getDescription())
                .isEqualTo("--stale can only be used with read-only commands");
    }

    @Test
    void aStoreThatNothingSharesIsReadWhereItLeads() throws Exception {
        var alone = new ReadRouter(new NodeId("m1"), ReadRouterTest::state, new Freshness(Optional::empty));
        assertThat(alone.route(READ, new Metadata())).isInstanceOf(ReadRouter.ReadRoute.OnLeader.class);
    }
}
