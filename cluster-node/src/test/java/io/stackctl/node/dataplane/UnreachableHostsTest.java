package io.stackctl.node.dataplane;

import static io.stackctl.node.dataplane.RemovedAddressesTest.HERE;
import static io.stackctl.node.dataplane.RemovedAddressesTest.THERE;
import static io.stackctl.node.dataplane.RemovedAddressesTest.address;
import static io.stackctl.node.dataplane.RemovedAddressesTest.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.spec.Ipv4Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class UnreachableHostsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Map<String, String> TASKS = Map.of("10.0.0.2", HERE, "10.0.0.3", THERE);

    private final AtomicInteger requested = new AtomicInteger();
    private final List<SortedSet<Ipv4Address>> reported = new CopyOnWriteArrayList<>();
    private volatile boolean responses = true;
    private final UnreachableHosts hosts = new UnreachableHosts(this::responds, reported::add);

    private boolean responds(Ipv4Address host) {
        assertThat(host).isEqualTo(address("198.19.0.2"));
        requested.incrementAndGet();
        return responses;
    }

    /** If only the daemon is down, open connections to the node keep working. */
    @Test
    void connectionsToALostNodeEndOnceItsHostDoesNotRespond() {
        hosts.probeSoon(nodeState(TASKS, "198.19.0.2"));
        Await.until("the host is probed", LIMIT, () -> requested.get() == 1);
        responses = false;
        Await.until("the host is probed again", LIMIT, () -> {
            hosts.probeSoon(nodeState(TASKS, "198.19.0.2"));
            return !reported.isEmpty();
        });
        assertThat(reported)
                .containsExactly(RemovedAddresses.addressesOfNodes(nodeState(TASKS), List.of(address("198.19.0.2"))));
    }

    @Test
    void aHostThatIsLostAgainIsReportedAgain() {
        responses = false;
        for (int times = 1; times <= 2; times++) {
            int already = times;
            hosts.probeSoon(nodeState(TASKS, "198.19.0.2"));
            Await.until("the host is reported", LIMIT, () -> reported.size() == already);
            hosts.probeSoon(nodeState(TASKS));
            Await.until("the host is back", LIMIT, hosts::isIdle);
        }
        assertThat(requested).hasValue(2);
    }
}
