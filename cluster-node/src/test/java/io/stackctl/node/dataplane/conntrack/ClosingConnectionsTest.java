package io.stackctl.node.dataplane.conntrack;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class ClosingConnectionsTest {
    private static final InetAddress FIRST = InetAddress.ofLiteral("10.0.0.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("10.0.0.2");

    private final List<Set<InetAddress>> checks = new CopyOnWriteArrayList<>();
    private IntFunction<Set<InetAddress>> connectedAtLook = _ -> Set.of();
    private final ClosingConnections closing = new ClosingConnections(
            tasks -> {
                checks.add(tasks);
                return connectedAtLook.apply(checks.size());
            },
            Duration.ZERO);

    private void lookAfter(InetAddress... tasks) throws Exception {
        closing.add(List.of(tasks));
        Await.until("the checks have finished", closing::isIdle);
    }

    @Test
    void aTaskIsMonitoredUntilItsLastConnectionIsClosed() throws Exception {
        connectedAtLook = check -> check < 3 ? Set.of(SECOND) : Set.of();
        lookAfter(FIRST, SECOND);
        assertThat(checks).containsExactly(Set.of(FIRST, SECOND), Set.of(SECOND), Set.of(SECOND));
    }

    @Test
    void oneThatLeavesDuringACheckGetsItsOwn() throws Exception {
        connectedAtLook = check -> {
            closing.add(check == 1 ? List.of(SECOND) : List.of());
            return Set.of();
        };
        lookAfter(FIRST);
        assertThat(checks).containsExactly(Set.of(FIRST), Set.of(SECOND));
    }

    @Test
    void aConnectionThatStaysIsGivenUp() throws Exception {
        connectedAtLook = _ -> Set.of(FIRST);
        lookAfter(FIRST);
        assertThat(checks).hasSize(ClosingConnections.MAX_SCANS);
    }
}
