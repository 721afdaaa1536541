package io.stackctl.node.dataplane.conntrack;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ConntrackDeletionQueueTest {
    private static final ConnectionSelector FIRST = ConnectionSelector.servedBy(InetAddress.ofLiteral("10.0.0.1"));
    private static final ConnectionSelector SECOND = ConnectionSelector.servedBy(InetAddress.ofLiteral("10.0.0.2"));
    private static final ConnectionSelector THIRD = ConnectionSelector.servedBy(InetAddress.ofLiteral("10.0.0.3"));

    private final BlockingQueue<Set<ConnectionSelector>> begun = new LinkedBlockingQueue<>();
    private final Semaphore mayEnd = new Semaphore(0);
    private final ConntrackDeletionQueue ending = new ConntrackDeletionQueue(some -> {
        begun.add(some);
        mayEnd.acquireUninterruptibly();
    });

    @Test
    void allThatComesMeanwhileTakesOneMoreReading() throws InterruptedException {
        ending.add(List.of(FIRST));
        assertThat(begun.take()).containsExactly(FIRST);

        ending.add(List.of(SECOND));
        ending.add(List.of(THIRD, SECOND));
        mayEnd.release(2);
        ending.await(_ -> true);

        assertThat(begun).containsExactly(Set.of(SECOND, THIRD));
    }

    @Test
    void onlyAnAddressThatIsStillToBeForgottenIsWaitedFor() throws InterruptedException {
        ending.add(List.of(FIRST));
        assertThat(begun.take()).containsExactly(FIRST);
        ending.await(SECOND.replyAddress()::equals);

        var requested = new CompletableFuture<Boolean>();
        var _ = requested.thenRun(mayEnd::release);
        ending.await(address -> {
            requested.complete(true);
            return address.equals(FIRST.replyAddress());
        });

        assertThat(requested).isDone();
        assertThat(mayEnd.availablePermits()).as("the table scan has finished").isZero();
    }
}
