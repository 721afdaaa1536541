package io.stackctl.node.member;

import io.grpc.ManagedChannel;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.LockedLeases;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.StoreException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether this node is a cluster member, locked by autolock, leaving its cluster or in no cluster, and switches
 * between these states.
 */
public final class CurrentMembership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentMembership.class);

    private final NodeConfig config;
    private final Function<Owner, ContainerRuntime> engines;
    private final DataKeys keys;
    private final EventLoops loops;
    private final Supplier<ManagedChannel> dial;
    private final Consumer<Membership> onManager;
    private final FatalExit fatal;
    private final ClusterServiceRouter services = new ClusterServiceRouter();
    /** Serializes joining and leaving, so that concurrent callers never see a half-completed membership change. */
    private final ReentrantLock membershipLock = new ReentrantLock();
    /** Released once the daemon knows which cluster it belongs to. Requests on the local socket block until then. */
    private final CountDownLatch ready = new CountDownLatch(1);

    private final Departures departures;
    private final ManagerStandby standby;
    private volatile boolean closed;
    private volatile Optional<Membership> membership = Optional.empty();
    private volatile Optional<LockedNode> locked = Optional.empty();

    /**
     * Present while another host has this node's identity. Such a suspended node is treated like a locked node: it only
     * enforces task leases.
     */
    private volatile Optional<Suspension> suspension = Optional.empty();

    /** Work that may change the membership. */
    public interface Change<R, E extends Exception> {
        R run() throws E, StoreException, InterruptedException;
    }

    /**
     * Creates the tracker. Callers block until {@link #resume} has run.
     *
     * @param dial opens a channel to the daemon's own socket
     * @param onManager runs before each membership in the manager role starts
     */
    public CurrentMembership(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            DataKeys keys,
            EventLoops loops,
            Supplier<ManagedChannel> dial,
            Consumer<Membership> onManager,
            FatalExit fatal) {
        this.config = config;
        this.engines = engines;
        this.keys = keys;
        this.loops = loops;
        this.dial = dial;
        this.onManager = onManager;
        this.fatal = fatal;
        this.standby = new ManagerStandby(config.dataDirectory());
        this.departures = new Departures(config, engines, keys, services, membershipLock);
    }

    /** Continues in the state that the data directory records. */
    public void resume() throws StoreException {
        var identity = NodeIdentity.read(config.dataDirectory());
        if (departures.resume()) {
            LOG.info("this node is not part of a cluster");
        } else if (identity.isEmpty()) {
            services.reject();
        } else {
            resume(identity.get());
        }
        ready.countDown();
    }

    private void resume(NodeIdentity identity) throws StoreException {
        suspension = Suspension.read(config.dataDirectory());
        if (suspension.isPresent()) {
            locked = Optional.of(LockedNode.of(config, engines, identity));
            services.reject(suspension.get().text());
            LOG.error("{}", suspension.get().text());
        } else if (!UnlockKeyCredential.tryUnlock(config, keys)) {
            locked = Optional.of(LockedNode.of(config, engines, identity));
            services.rejectAsLocked();
            LOG.warn("this manager is locked and will not start any tasks; run stackctl swarm unlock and enter the "
                    + "unlock key");
        } else {
            open(identity);
        }
    }

    /**
     * Returns why this node is suspended and how to fix it. Present only while another host has this node's identity.
     */
    public Optional<String> suspension() {
        return suspension.map(Suspension::text);
    }

    /** Returns a latch that is released once {@link #resume} has run. */
    public CountDownLatch ready() {
        return ready;
    }

    /** Empty while the node is locked or in no cluster. */
    public Optional<Membership> get() {
        return membership;
    }

    /** The node's identity while the node is locked or suspended. */
    public Optional<NodeIdentity> locked() {
        return locked.map(LockedNode::identity);
    }

    public Departures departures() {
        return departures;
    }

    /** The services on the local socket that depend on the membership. */
    public ClusterServiceRouter services() {
        return services;
    }

    /** Runs a change once the daemon is ready and no other change is running. */
    public <R, E extends Exception> R exclusively(Change<R, E> change) throws E, StoreException, InterruptedException {
        ready.await();
        membershipLock.lockInterruptibly();
        try {
            return change.run();
        } finally {
            membershipLock.unlock();
        }
    }

    public Membership open(NodeIdentity identity) throws StoreException {
        var opened = create(identity, Optional.empty());
        try {
            return start(opened);
        } catch (StoreException failed) {
            if (!mayStandBy(opened)) {
                throw failed;
            }
            LOG.error("{}", failed.getMessage());
            return standBy(opened);
        }
    }

    private Membership create(NodeIdentity identity, Optional<Advice> standbyReason) throws StoreException {
        return Membership.open(
                config, engines, identity, keys, loops, dial, new ReportedChanges(), this::onFailure, standbyReason);
    }

    private Membership start(Membership opened) throws StoreException {
        var identity = opened.identity();
        membership = Optional.of(opened);
        if (opened.standby().isPresent()) {
            services.reject(opened.standby().get().text());
        } else if (opened.isManager()) {
            services.open(opened.services());
            onManager.accept(opened);
        } else {
            services.rejectAsWorker();
        }
        opened.start();
        LOG.info("node {} of cluster {}", identity.node(), identity.cluster());
        return opened;
    }

    /**
     * Whether a manager with a full disk can go on standby, where it runs only as an agent. A manager that is still
     * creating its cluster has no certificate, so it cannot continue as an agent.
     */
    private boolean mayStandBy(Membership member) {
        return member.manager().isPresent() && member.credentials().isPresent() && standby.diskIsFull();
    }

    /** Puts the manager on standby if its store has failed for lack of space. Any other fatal error ends the daemon. */
    private void onFailure(String reason, Throwable cause) {
        var member = membership;
        if (!(cause instanceof StoreException)
                || member.filter(this::mayStandBy).isEmpty()) {
            fatal.exit(reason, cause);
            return;
        }
        LOG.error("{}", reason);
        CompletableFuture.delayedExecutor(MemberLimits.STORE_CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (isCurrent(member.get())) {
                        fatal.exit(reason, cause);
                    }
                });
        applyInBackground(
                "put this manager on standby",
                () -> isCurrent(member.get()) ? Optional.of(standBy(member.get())) : membership);
    }

    private Membership standBy(Membership manager) throws StoreException {
        LOG.warn("{}", standby.explanation().text());
        services.rejectAsStarting();
        manager.close();
        var standbyMember = start(create(manager.identity(), Optional.of(standby.explanation())));
        Thread.ofVirtual().name("manager-standby").start(() -> {
            try {
                if (standby.awaitSpace(() -> isCurrent(standbyMember))) {
                    applyInBackground("resume this manager", () -> {
                        if (isCurrent(standbyMember)) {
                            LOG.info("the disk has space again; resuming this manager");
                            reopen(standbyMember::close, standbyMember.identity());
                        }
                        return membership;
                    });
                }
            } catch (InterruptedException _) {
                // The daemon is stopping.
            }
        });
        return standbyMember;
    }

    private boolean isCurrent(Membership member) {
        return !closed && membership.equals(Optional.of(member));
    }

    /** Runs on a separate thread, because the membership that asks for the change must be closed first. */
    private void applyInBackground(String action, Change<Optional<Membership>, RuntimeException> change) {
        Thread.ofVirtual().name("membership").start(() -> {
            try {
                var _ = exclusively(change);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (StoreException | RuntimeException e) {
                fatal.exit("cannot " + action + ": " + e.getMessage(), e);
            }
        });
    }

    /**
     * Reopens the membership from the data on disk, and exits the daemon if that fails.
     *
     * @param close closes the previous membership
     * @param problem the prefix of the fatal error message
     */
    public Membership reopenOrExit(Runnable close, NodeIdentity identity, String problem) throws StoreException {
        try {
            return reopen(close, identity);
        } catch (StoreException | RuntimeException failed) {
            fatal.exit(problem + ": " + failed.getMessage(), failed);
            throw failed;
        }
    }

    /** Closes the membership and opens it again. Containers keep running, as they do across a daemon restart. */
    private Membership reopen(Runnable close, NodeIdentity identity) throws StoreException {
        services.rejectAsStarting();
        close.run();
        return open(identity);
    }

    /** Resumes the membership of a locked node whose data keys have been decrypted. */
    public Membership resumeUnlocked() throws StoreException {
        var node = locked.orElseThrow();
        locked = Optional.empty();
        return reopenOrExit(node::close, node.identity(), "cannot resume this node's swarm membership");
    }

    /** Resumes after this node's address has changed. */
    public void resumeAt(NodeIdentity next) throws StoreException {
        if (suspension.isPresent()) {
            services.rejectAsStarting();
            locked.ifPresent(LockedNode::close);
            locked = Optional.empty();
            try {
                resume(next);
            } catch (StoreException | RuntimeException failed) {
                fatal.exit("cannot resume this node's swarm membership: " + failed.getMessage(), failed);
                throw failed;
            }
        } else if (locked.isPresent()) {
            locked = locked.map(node -> node.withIdentity(next));
        } else {
            reopenOrExit(membership.orElseThrow()::close, next, "cannot resume this node's swarm membership");
        }
    }

    public void depart(Membership member, Departure.Reason reason) throws StoreException, InterruptedException {
        departures.begin(reason);
        membership = Optional.empty();
        member.leave();
    }

    /** A locked node cannot read its data, but it can still delete it. */
    public void departLocked() throws StoreException {
        var node = locked.orElseThrow();
        departures.begin(Departure.Reason.LEFT);
        suspension = Optional.empty();
        locked = Optional.empty();
        node.leases().ifPresent(LockedLeases::stopAll);
        node.close();
    }

    @Override
    public void close() {
        closed = true;
        departures.close();
        services.rejectAsStopping();
        locked.ifPresent(LockedNode::close);
        membership.ifPresent(Membership::close);
    }

    /** Applies role changes and removals. */
    private final class ReportedChanges implements Membership.Changes {
        @Override
        public void onRoleChanged(Node.Role role) {
            var name = role.name().toLowerCase(Locale.ROOT);
            applyInBackground("switch to the " + name + " role", () -> {
                if (membership.isPresent()) {
                    LOG.info("this node is now a {}", name);
                    reopen(membership.get()::close, membership.get().identity());
                }
                return membership;
            });
        }

        @Override
        public void onRemoved(NodeId node) {
            applyInBackground("shut down this node's tasks after its removal", () -> {
                var member =
                        membership.filter(current -> current.identity().node().equals(node));
                if (member.isPresent()) {
                    LOG.warn("the managers report that this node was removed from the swarm; stopping its tasks");
                    depart(member.get(), Departure.Reason.REMOVED);
                    var _ = departures.resume();
                }
                return membership;
            });
        }

        @Override
        public void onDuplicateIdentity(NodeId node, String reason) {
            applyInBackground("suspend this node", () -> {
                var member =
                        membership.filter(current -> current.identity().node().equals(node));
                if (member.isPresent()) {
                    new Suspension(reason).write(config.dataDirectory());
                    services.rejectAsStarting();
                    member.get().close();
                    resume(member.get().identity());
                    membership = Optional.empty();
                }
                return membership;
            });
        }
    }
}
