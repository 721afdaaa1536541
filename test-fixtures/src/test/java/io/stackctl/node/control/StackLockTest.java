package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.fixtures.Await;
import io.stackctl.wire.LockHolder;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemoveStacksRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that change one stack concurrently, each over its own connection. */
final class StackLockTest {
    private static final List<String> DEMO = List.of("demo");

    private final List<ClusterClient> clients = new CopyOnWriteArrayList<>();
    private ControlPlaneFixture world;

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
    }

    @AfterEach
    void stop() {
        clients.forEach(ClusterClient::close);
        world.close();
    }

    @Test
    void theSecondLearnsWhoIsBlockingAndGetsTheLockWhenTheFirstHasDone() throws Exception {
        var received = new CopyOnWriteArrayList<LockHolder>();
        CompletableFuture<StackLock> second;
        try (var _ = lock(client(), "ann")) {
            second = inBackground(client(), "bob", received);
            Await.until("the lock holder is reported", ControlPlaneFixture.LIMIT, () -> !received.isEmpty());
            assertThat(received.getFirst().toString()).contains("stack demo is locked by ann (deploy) since ");
            assertThat(second).isNotDone();
        }
        second.get(20, TimeUnit.SECONDS).close();
    }

    @Test
    void aClientThatDiesLeavesNoLockBehind() throws Exception {
        var dying = client();
        var _ = lock(dying, "ann");
        var second = inBackground(client(), "bob", new CopyOnWriteArrayList<>());
        dying.close();
        second.get(20, TimeUnit.SECONDS).close();
    }

    @Test
    void aClientThatDoesNotWantToWaitIsRefusedAtOnce() throws Exception {
        try (var _ = lock(client(), "ann")) {
            var impatient = client();
            var failure = catchThrowableOfType(
                    ClusterException.class, () -> impatient.lock(DEMO, "bob", "deploy", Duration.ZERO, _ -> {}));
            assertThat(failure.reason()).isEqualTo(ClusterException.Reason.LOCKED);
            assertThat(failure).hasMessageContaining("locked by ann (deploy) since ");
        }
    }

    @Test
    void aWritePassesWhileTheLockIsFreeOrWithTheHoldersToken() throws Exception {
        assertThat(remove(UUID.randomUUID().toString()).getNotFoundList()).containsExactly("demo");
        var ann = client();
        try (var lock = lock(ann, "ann")) {
            assertThat(ann.removeStacks(DEMO, lock).getNotFoundList()).containsExactly("demo");
        }
    }

    @Test
    void aWriteOfAnotherOwnerIsRefusedWhileTheLockIsHeld() throws Exception {
        try (var _ = lock(client(), "ann")) {
            var before = world.state();
            var failure = catchThrowableOfType(
                    StatusRuntimeException.class, () -> remove(UUID.randomUUID().toString()));
            assertThat(failure.getStatus().getDescription()).startsWith("stack demo is locked by ann (deploy) since ");
            var problem = Objects.requireNonNull(
                    Objects.requireNonNull(failure.getTrailers()).get(ProblemTrailer.KEY));
            assertThat(problem.getKind()).isEqualTo(ProblemKind.PROBLEM_KIND_LOCKED);
            assertThat(world.state()).isEqualTo(before);
        }
    }

    @Test
    void aRetryOfWhatWasDoneGetsItsResponseWhicheverClientHasTheLockByThen() throws Exception {
        var id = UUID.randomUUID().toString();
        var first = remove(id);
        try (var _ = lock(client(), "ann")) {
            assertThat(remove(id).getRevision()).isEqualTo(first.getRevision());
        }
    }

    @Test
    void underANewLeaderTheHolderGetsItsLockBackByItself() throws Exception {
        var ann = client();
        try (var lock = lock(ann, "ann")) {
            world.changeLeader();
            Await.until("the lock", ControlPlaneFixture.LIMIT, this::isLocked);
            assertThat(ann.removeStacks(DEMO, lock).getNotFoundList()).containsExactly("demo");
        }
        Await.until("the lock is released", ControlPlaneFixture.LIMIT, () -> !isLocked());
    }

    private boolean isLocked() {
        try (var probe = client().lock(DEMO, "probe", "rm", Duration.ZERO, _ -> {})) {
            assertThat(probe).isNotNull();
            return false;
        } catch (ClusterException failure) {
            // The previous probe may still be releasing the lock.
            return failure.reason() == ClusterException.Reason.LOCKED
                    && String.valueOf(failure.getMessage()).contains("locked by ann");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private RemoveStacksReply remove(String requestId) {
        return world.control()
                .removeStacks(RemoveStacksRequest.newBuilder()
                        .setRequestId(requestId)
                        .addNames("demo")
                        .build());
    }

    private ClusterClient client() {
        var client = ClusterClient.over(world.client());
        clients.add(client);
        return client;
    }

    private static StackLock lock(ClusterClient client, String who) throws Exception {
        return client.lock(DEMO, who, "deploy", ControlPlaneFixture.LIMIT, _ -> {});
    }

    private static CompletableFuture<StackLock> inBackground(
            ClusterClient client, String who, List<LockHolder> received) {
        var result = new CompletableFuture<StackLock>();
        Thread.ofVirtual().start(() -> {
            try {
                result.complete(client.lock(DEMO, who, "deploy", ControlPlaneFixture.LIMIT, received::add));
            } catch (ClusterException | InterruptedException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
