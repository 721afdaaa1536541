package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an agent logs, and how long it waits, after a session has failed. */
class ReconnectsTest {
    private final LinkBroken unreachable = new LinkBroken("unreachable", Status.UNAVAILABLE.asException());
    private final LinkBroken refused = new LinkBroken("refused", Status.FAILED_PRECONDITION.asException());
    private final LinkBroken tooOld = new LinkBroken(LinkBroken.Kind.CLUSTER_TOO_OLD, "too old");

    private final List<String> logged = new ArrayList<>();
    private final Reconnects reconnects = new Reconnects(logged::add);

    @Test
    void eachReasonIsLoggedOnceUntilASessionSucceeds() {
        for (LinkBroken failure : List.of(unreachable, refused, unreachable, refused, tooOld, tooOld)) {
            reconnects.failed(failure);
        }
        reconnects.succeeded();
        reconnects.failed(unreachable);

        assertThat(logged).containsExactly("unreachable", "refused", "too old", "unreachable");
    }

    @Test
    void thePauseForAnOlderClusterGrowsUntilItOutlastsALease() {
        assertThat(reconnects.failed(tooOld)).isEqualTo(Duration.ofMinutes(1));
        reconnects.succeeded();

        assertThat(reconnects.failed(tooOld)).isEqualTo(Duration.ofMinutes(2));
        assertThat(reconnects.failed(unreachable)).isLessThanOrEqualTo(AgentLimits.MAX_RECONNECT_DELAY);
    }
}
