package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusException;
import io.stackctl.node.control.api.StackLocks.ClaimStatus;
import io.stackctl.wire.LockHolder;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks the order in which locks are granted, and what happens to them on a leader change. */
final class StackLocksTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static final LockHolder MIGRATION = new LockHolder("demo", "demo_web-pre-deploy", "x-pre-deploy", NOW);

    private OptionalLong term = OptionalLong.of(1);
    private Instant now = NOW;
    private final InstantSource clock = () -> now;
    private Optional<LockHolder> preDeploy = Optional.empty();
    private final StackLocks locks = new StackLocks(() -> term, _ -> preDeploy, clock);

    @Test
    void deploysKeepTheirOrderBehindAPreDeployCommandAndARemovalThatPassedThem() throws StatusException {
        var canceled = claim("ann", "demo");
        var second = claim("bob", "demo");
        preDeploy = Optional.of(MIGRATION);
        var third = claim("cid", "demo");
        locks.release(canceled);
        assertThat(locks.status(second)).isEqualTo(new ClaimStatus.Waiting(MIGRATION));

        var removal = locks.claim("removal", second.stacks(), "dee", "rm");
        preDeploy = Optional.empty();
        assertThat(locks.status(second)).isEqualTo(new ClaimStatus.Waiting(new LockHolder("demo", "dee", "rm", NOW)));
        assertThat(locks.status(removal)).isEqualTo(new ClaimStatus.Granted());

        locks.release(removal);
        assertThat(locks.status(third)).isEqualTo(waitsFor("bob", "demo"));
        assertThat(locks.status(second)).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void aDeployThatReconnectsDoesNotWaitForItsOwnPreDeployCommand() throws StatusException {
        preDeploy = Optional.of(MIGRATION);
        var queued = claim("bob", "demo");
        var owner = claim("ann", "demo");
        locks.awaitsRollout(owner.token());

        assertThat(locks.status(owner)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(queued)).isEqualTo(waitsFor("ann", "demo"));
    }

    @Test
    void aStackHasOneHolderAndTheOthersComeInTheOrderOfTheirRequests() throws StatusException {
        var first = claim("ann", "demo");
        var second = claim("bob", "demo");
        var third = claim("cid", "demo");
        assertThat(locks.status(first)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(second)).isEqualTo(waitsFor("ann", "demo"));
        locks.release(first);
        assertThat(locks.status(first)).isEqualTo(new ClaimStatus.Released());
        assertThat(locks.status(second)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(third)).isEqualTo(waitsFor("bob", "demo"));
    }

    @Test
    void stacksHaveNothingToDoWithOneAnother() throws StatusException {
        assertThat(locks.status(claim("ann", "demo"))).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(claim("bob", "shop"))).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void clientsWithSeveralStacksEachNeverWaitForOneAnother() throws StatusException {
        var ann = claim("ann", "a", "b");
        var bob = claim("bob", "b", "a");
        assertThat(locks.status(ann)).isEqualTo(new ClaimStatus.Granted());
        locks.release(ann);
        assertThat(locks.status(bob)).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void nothingIsOvertakenByAClientThatWantsLess() throws StatusException {
        var ann = claim("ann", "a");
        var bob = claim("bob", "a", "b");
        var cid = claim("cid", "b");
        assertThat(locks.status(cid)).isEqualTo(waitsFor("bob", "b"));
        locks.release(bob);
        assertThat(locks.status(cid)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(ann)).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void aHolderIsShownSinceItGotTheLockNotSinceItsRequest() throws StatusException {
        var ann = claim("ann", "demo");
        var bob = claim("bob", "demo");
        var cid = claim("cid", "demo");
        now = NOW.plusSeconds(60);
        locks.release(ann);
        assertThat(locks.status(bob)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(cid)).isEqualTo(new ClaimStatus.Waiting(new LockHolder("demo", "bob", "deploy", now)));
    }

    @Test
    void aWriteWithTheTokenOfAClientThatStillWaitsIsRefused() throws StatusException {
        var ann = claim("ann", "demo");
        var bob = claim("bob", "demo");
        locks.beginWrite(stacks("demo"), ann.token(), "ann", "deploy").close();
        assertThatThrownBy(() -> locks.beginWrite(stacks("demo"), bob.token(), "bob", "deploy"))
                .isInstanceOf(StatusException.class)
                .hasMessageContaining("locked by ann");
    }

    @Test
    void aTokenIsNoRightToOtherStacks() throws StatusException {
        var ann = claim("ann", "demo");
        var _ = claim("bob", "shop");
        assertThatThrownBy(() -> locks.beginWrite(stacks("demo", "shop"), ann.token(), "ann", "rm"))
                .hasMessageContaining("locked by");
    }

    @Test
    void aWriteWithoutAClaimIsOneUntilItGetsAResponse() throws StatusException {
        var writing = locks.beginWrite(stacks("demo"), "", "ann", "deploy");
        var bob = claim("bob", "demo");
        assertThat(locks.status(bob)).isEqualTo(waitsFor("ann", "demo"));
        writing.close();
        assertThat(locks.status(bob)).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void inAnotherTermTheLocksOfThisOneAreGone() throws StatusException {
        var ann = claim("ann", "demo");
        term = OptionalLong.of(2);
        assertThat(locks.status(ann)).isEqualTo(new ClaimStatus.Released());
        assertThat(locks.status(claim("bob", "demo"))).isEqualTo(new ClaimStatus.Granted());
    }

    @Test
    void aClientThatRetriesHasTheLockThatItHad() throws StatusException {
        var before = claim("ann", "demo");
        var bob = claim("bob", "demo");
        var again = locks.claim(before.token(), stacks("demo"), "ann", "deploy");
        assertThat(locks.status(before)).isEqualTo(new ClaimStatus.Released());
        locks.release(before);
        assertThat(locks.status(again)).isEqualTo(new ClaimStatus.Granted());
        assertThat(locks.status(bob)).isEqualTo(waitsFor("ann", "demo"));
    }

    @Test
    void aWriteSentAgainAfterAChangeOfLeaderIsNotRefusedForItsOwnLock() throws StatusException {
        var before = claim("ann", "demo");
        term = OptionalLong.of(2);
        var _ = locks.claim(before.token(), stacks("demo"), "ann", "deploy");
        locks.beginWrite(stacks("demo"), before.token(), "ann", "deploy").close();
    }

    @Test
    void aTokenCannotBeTakenForOtherStacks() throws StatusException {
        var ann = claim("ann", "demo");
        assertThatThrownBy(() -> locks.claim(ann.token(), stacks("shop"), "ann", "deploy"))
                .hasMessageContaining("different stacks");
    }

    @Test
    void aManagerThatDoesNotLeadGivesNone() {
        term = OptionalLong.empty();
        assertThatThrownBy(() -> claim("ann", "demo")).hasMessageContaining("no leader");
    }

    @Test
    void theQueueHasAnEnd() throws StatusException {
        for (int i = 0; i < StackLockLimits.MAX_CLAIMS; i++) {
            var _ = claim("ann", "demo");
        }
        assertThatThrownBy(() -> claim("bob", "demo")).hasMessageContaining("too many clients");
    }

    private StackLocks.Claim claim(String who, String... stacks) throws StatusException {
        return locks.claim(UUID.randomUUID().toString(), stacks(stacks), who, "deploy");
    }

    private static SortedSet<String> stacks(String... names) {
        return new TreeSet<>(List.of(names));
    }

    private static ClaimStatus waitsFor(String who, String stack) {
        return new ClaimStatus.Waiting(new LockHolder(stack, who, "deploy", NOW));
    }

    @Test
    void aRollbackGoesFirstOnceTheHolderHasWritten() throws Exception {
        var demo = new TreeSet<>(List.of("demo"));
        var deploy = locks.claim("1", demo, "ann", "deploy");
        var queued = locks.claim("2", demo, "bob", "deploy");
        var rollback = locks.claim("3", demo, "cid", "rollback");
        assertThat(locks.status(rollback)).isInstanceOf(ClaimStatus.Waiting.class);

        locks.awaitsRollout("1");

        assertThat(locks.status(rollback)).isInstanceOf(ClaimStatus.Granted.class);
        assertThat(locks.queue("demo")).extracting(LockHolder::holder).containsExactly("cid", "bob");
        locks.release(rollback);
        assertThat(locks.status(deploy)).isInstanceOf(ClaimStatus.Granted.class);
        assertThat(locks.status(queued)).isInstanceOf(ClaimStatus.Waiting.class);
    }
}
