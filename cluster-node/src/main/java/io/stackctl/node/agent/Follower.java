package io.stackctl.node.agent;

import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.thread.News;
import io.stackctl.node.agent.thread.Pauses;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.measure.Durations;
import io.stackctl.view.NodePicture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings names and ports of the node up to the latest picture, keeps it on disk, and says which revision is followed.
 * What fails is tried again until it works or a newer picture takes its place.
 */
final class Follower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

    /** Nothing to do but to wait for news. */
    private static final Duration IDLE = Duration.ofHours(1);

    private final Worker worker;
    private final Reporter reporter;
    private final DataPlane plane;
    private final LocalState disk;
    private final Consumer<Revision> onFollowed;
    private final News news = new News();
    private final Durations follows = new Durations();
    private final SyncStatus sync;
    private final Thread thread;
    private volatile Optional<Told> latest = Optional.empty();
    private Optional<NodePicture> keptPicture = Optional.empty();
    private Map<TaskKey, Status> keptStatuses = Map.of();
    private long keptAt;

    /** A network may have been removed: its bridge, tunnel and rules must be set up again although the desired state is unchanged. */
    private final AtomicBoolean networkLost = new AtomicBoolean();

    /** {@code kept}: it was on the disk, and no manager has said yet that it still holds. */
    private record Told(NodePicture picture, boolean kept) {}

    Follower(Worker worker, Reporter reporter, DataPlane plane, LocalState disk, Consumer<Revision> onFollowed) {
        this.worker = worker;
        this.reporter = reporter;
        this.plane = plane;
        this.disk = disk;
        this.onFollowed = onFollowed;
        this.sync = new SyncStatus(worker.leases()::now);
        this.thread = Thread.ofVirtual().name("follower").unstarted(this::run);
    }

    void start() {
        worker.onNetworkLoss(() -> {
            networkLost.set(true);
            news.raise();
        });
        thread.start();
    }

    /** How long it took to serve each new picture. */
    Durations.Counted times() {
        return follows.counted();
    }

    /** Whether a picture of that precedence is no older than any that was followed, also before a restart. */
    boolean mayFollow(long precedence) {
        return disk.advance(precedence);
    }

    void follow(NodePicture picture) {
        latest = Optional.of(new Told(picture, false));
        news.raise();
    }

    /** Until a manager is found. */
    void resume(NodePicture kept) {
        latest = Optional.of(new Told(kept, true));
        news.raise();
    }

    /** Why the latest desired state is not applied; empty if it is, or has been pending only briefly. */
    String syncError() {
        return sync.cause();
    }

    /** A task's status changed: it is kept with the picture. */
    void statusChanged() {
        news.raise();
    }

    private void run() {
        var followed = Optional.<Told>empty();
        var pauses = new Pauses(Limits.ENGINE_RETRY_FIRST, Limits.ENGINE_RETRY_LONGEST);
        var wait = IDLE;
        try {
            while (true) {
                await(wait);
                var told = latest;
                if (told.isEmpty()) {
                    continue;
                }
                var picture = told.get().picture();
                // Neither needs the other. Managers hear of it once both are done.
                var keeping = CompletableFuture.supplyAsync(() -> keep(picture), Thread::startVirtualThread);
                if (networkLost.getAndSet(false)) {
                    followed = Optional.empty();
                }
                boolean served = told.equals(followed);
                try {
                    served = served || serve(told.get(), pauses, keeping);
                } finally {
                    sync.begin(SyncStatus.Step.DISK);
                    wait = keeping.join() ? IDLE : AgentLimits.KEEP_STATUSES_EVERY;
                    sync.idle();
                }
                if (served) {
                    followed = told;
                    pauses.reset();
                } else {
                    wait = pauses.next();
                }
            }
        } catch (InterruptedException _) {
            // The daemon stops.
        }
    }

    /** Waits for news. A node that has nothing else to do tidies its disk meanwhile. */
    private void await(Duration atMost) throws InterruptedException {
        if (!atMost.equals(IDLE)) {
            news.await(atMost);
        } else if (!news.await(AgentLimits.KEEP_WHOLE_AFTER)) {
            disk.tryToCompact();
            news.await(IDLE);
        }
    }

    /**
     * A new picture is written at once; statuses come in bursts, and are written together. False when there is something left
     * to write.
     */
    private boolean keep(NodePicture picture) {
        var statuses = reporter.statuses();
        boolean newPicture = !picture.equals(keptPicture.orElse(null));
        if (!newPicture && statuses.equals(keptStatuses)) {
            return true;
        }
        if (!newPicture && System.nanoTime() - keptAt < AgentLimits.KEEP_STATUSES_EVERY.toNanos()) {
            return false;
        }
        keptAt = System.nanoTime();
        try {
            disk.write(picture, statuses);
            keptPicture = Optional.of(picture);
            keptStatuses = statuses;
            return true;
        } catch (IOException failure) {
            LOG.warn("cannot keep the node's tasks on disk: {}", failure.toString());
            return false;
        }
    }

    /**
     * False when there is something left to do. A bridge that cannot be made keeps nobody waiting for this node, for no
     * container can be on it yet; its name server follows when it is there.
     */
    private boolean serve(Told told, Pauses pauses, CompletableFuture<Boolean> keeping) throws InterruptedException {
        var picture = told.picture();
        var trouble = Optional.<String>empty();
        try {
            sync.begin(SyncStatus.Step.ENGINE);
            worker.ensureNetworks();
        } catch (RuntimeFailure failure) {
            trouble = Optional.of(failure.text());
        }
        try {
            sync.begin(SyncStatus.Step.KERNEL);
            long begun = System.nanoTime();
            if (told.kept()) {
                plane.resume(picture);
            } else {
                plane.follow(picture);
            }
            worker.served(picture);
            follows.since(begun);
            sync.applied();
            sync.begin(SyncStatus.Step.DISK);
            var _ = keeping.join();
            onFollowed.accept(picture.revision());
        } catch (IOException failure) {
            trouble = Optional.of(failure.toString());
            sync.failed(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
        if (trouble.isPresent() && pauses.tries() == 0) {
            LOG.warn("names or ports do not follow revision {} yet: {}", picture.revision(), trouble.get());
        }
        return trouble.isEmpty();
    }

    /** When this returns, nothing is written to the disk any more. */
    @Override
    public void close() {
        boolean ran = thread.isAlive();
        Threads.end(List.of(thread), Limits.CLOSE_WAIT);
        if (ran && !thread.isAlive()) {
            disk.tryToCompact();
        }
    }
}
