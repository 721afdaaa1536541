package io.stackctl.node.dataplane;

import static io.stackctl.node.dataplane.RemovedAddressesTest.HERE;
import static io.stackctl.node.dataplane.RemovedAddressesTest.THERE;
import static io.stackctl.node.dataplane.RemovedAddressesTest.address;
import static io.stackctl.node.dataplane.RemovedAddressesTest.picture;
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

    private final AtomicInteger asked = new AtomicInteger();
    private final List<SortedSet<Ipv4Address>> told = new CopyOnWriteArrayList<>();
    private volatile boolean answers = true;
    private final UnreachableHosts machines = new UnreachableHosts(this::answers, told::add);

    private boolean answers(Ipv4Address machine) {
        assertThat(machine).isEqualTo(address("198.19.0.2"));
        asked.incrementAndGet();
        return answers;
    }

    /** If only the daemon is down, open connections to the node keep working. */
    @Test
    void connectionsToALostNodeEndOnceItsMachineDoesNotAnswer() {
        machines.look(picture(TASKS, "198.19.0.2"));
        Await.until("the host is probed", LIMIT, () -> asked.get() == 1);
        answers = false;
        Await.until("the host is probed again", LIMIT, () -> {
            machines.look(picture(TASKS, "198.19.0.2"));
            return !told.isEmpty();
        });
        assertThat(told).containsExactly(RemovedAddresses.behind(picture(TASKS), List.of(address("198.19.0.2"))));
    }

    @Test
    void aMachineThatIsLostAgainIsToldAgain() {
        answers = false;
        for (int times = 1; times <= 2; times++) {
            int already = times;
            machines.look(picture(TASKS, "198.19.0.2"));
            Await.until("the host is reported", LIMIT, () -> told.size() == already);
            machines.look(picture(TASKS));
            Await.until("the host is back", LIMIT, machines::isIdle);
        }
        assertThat(asked).hasValue(2);
    }
}
