package io.stackctl.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class FairLimitTest {
    private static final Duration OFTEN = Duration.ofMillis(1);

    private static long take(FairLimit limit, String stack) {
        return Stream.generate(() -> limit.tryAcquire(stack))
                .takeWhile(permit -> permit.isPresent())
                .count();
    }

    /** Returns once the stack is in the queue. */
    private static FutureTask<FairLimit.Permit> queue(FairLimit limit, String stack) throws InterruptedException {
        return queue(limit, stack, FairLimit.Priority.NORMAL);
    }

    private static FutureTask<FairLimit.Permit> queue(FairLimit limit, String stack, FairLimit.Priority priority)
            throws InterruptedException {
        var waits = new CountDownLatch(1);
        var permit = new FutureTask<>(() -> limit.acquire(stack, priority, OFTEN, () -> {
                    waits.countDown();
                    return true;
                })
                .orElseThrow());
        Thread.ofVirtual().start(permit);
        waits.await();
        return permit;
    }

    @Test
    void oneStackFillsTheLimitAndOthersStillGetAShareUpToTwiceTheLimit() {
        var limit = new FairLimit(64);

        assertThat(take(limit, "greedy")).isEqualTo(64);
        for (int other = 0; other < 8; other++) {
            assertThat(take(limit, "other" + other)).isEqualTo(8);
        }
        assertThat(take(limit, "last")).isZero();
    }

    @Test
    void aReleasedPermitGoesToTheStackThatHoldsFewestEvenIfItCameLater() throws Exception {
        var limit = new FairLimit(4);
        var ofThird = limit.acquire("third");
        limit.acquire("large");
        limit.acquire("large");
        var ofSmall = limit.acquire("small");
        var large = queue(limit, "large");
        var small = queue(limit, "small");

        ofThird.close();
        ofThird.close();

        small.get();
        assertThat(large).isNotDone();
        ofSmall.close();
        large.get();
        assertThat(limit.inUse()).isEqualTo(4);
    }

    @Test
    void waitersWithHighPriorityComeFirstInTheirOrderOfArrival() throws Exception {
        var limit = new FairLimit(1);
        var held = limit.acquire("stack");
        var normal = queue(limit, "stack");
        var first = queue(limit, "stack", FairLimit.Priority.HIGH);
        var second = queue(limit, "stack", FairLimit.Priority.HIGH);

        held.close();
        first.get().close();
        var permit = second.get();

        assertThat(normal).isNotDone();
        permit.close();
        normal.get();
    }

    @Test
    void busyClientsLeaveRoomForTheirOwnStackAndForOthers() {
        var limit = new FairLimit(256);
        for (int busy = 1; busy <= 10; busy++) {
            assertThat(takeAll(limit, busy)).isNotEmpty();
        }
        var quiet = takeAll(limit, 99);
        quiet.forEach(FairLimit.Permit::close);

        assertThat(takeAll(limit, 99)).hasSameSizeAs(quiet).hasSizeGreaterThan(1);
        assertThat(take(limit, "blog")).isEqualTo(32);
    }

    private static List<FairLimit.Permit> takeAll(FairLimit limit, int client) {
        return Stream.generate(() -> limit.tryAcquire("shop", InetAddress.ofLiteral("127.0.0." + client)))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    @Test
    void aWaiterThatGivesUpTakesNoPermit() throws Exception {
        var limit = new FairLimit(1);
        var held = limit.acquire("shop");

        assertThat(limit.acquire("shop", OFTEN, () -> false)).isEmpty();
        held.close();

        assertThat(limit.inUse()).isZero();
    }
}
