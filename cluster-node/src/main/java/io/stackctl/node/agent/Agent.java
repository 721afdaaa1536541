package io.stackctl.node.agent;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.condition.ClockCheck;
import io.stackctl.node.agent.condition.ConditionMonitor;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.probe.ConnectivityProber;
import io.stackctl.node.agent.probe.HostProber;
import io.stackctl.node.agent.probe.PendingProbeResults;
import io.stackctl.node.agent.task.HostState;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.thread.WakeSignal;
import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.dataplane.DataPlane;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.metrics.DurationHistogram;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the node's session with the managers: sends the node description and task statuses, and receives the
 * desired node state. Without a manager, the node keeps its last desired state and reconnects indefinitely.
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    private final Settings settings;
    private final ManagerLink link;
    private final Worker worker;
    private final Reporter reporter;
    private final LocalState disk;
    private final NodeDescriber describer;
    private final ClientRequests clients;
    private final ConnectivityProber prober;
    private final HostProber hostProber;
    private final AgentFeatures.ImageJobs images;
    private final DesiredStateApplier applier;
    private final ConditionMonitor conditions;
    private final ClockCheck clock;
    private final WakeSignal redescribe = new WakeSignal();
    private final Thread sessionThread;
    private final Thread describeThread;
    private volatile Optional<AgentSession> current = Optional.empty();

    /**
     * The desired state that the next session can resume from. Kept only in memory, because the secrets that belong to
     * it are not saved either. Used only by the session thread.
     */
    private Optional<AgentSession.ResumableState> resumable = Optional.empty();

    /** The latest revision found on disk when the daemon started. */
    private volatile Revision savedRevision = Revision.ZERO;

    private volatile Revision applied = Revision.ZERO;
    private volatile Optional<Node.Description> description = Optional.empty();
    private volatile Duration reconnectDelay = Duration.ZERO;
    private volatile boolean closed;
    private volatile boolean hostShutdown;
    private volatile Runnable onRemoved = () -> {};

    /**
     * The identity of this node.
     *
     * @param incarnation incremented each time the node starts over with new data
     * @param maxLogFormat the highest log format that the daemon reads
     * @param address the advertise address, HOST:PORT; without a host, the manager uses the connection's source
     *     address; if empty, the manager keeps the address that it has recorded
     */
    public record Settings(Owner owner, int incarnation, int maxLogFormat, String address) {}

    /**
     * {@code worker} must report to {@code reporter}. The agent does not close its arguments.
     *
     * @param path how local containers reach containers on other nodes
     */
    public Agent(
            Settings settings,
            ManagerLink link,
            Worker worker,
            Reporter reporter,
            ContainerRuntime runtime,
            DataPlane plane,
            Supplier<Optional<DataPath>> path,
            LocalState disk,
            AgentFeatures.Factory featureFactory) {
        this.settings = settings;
        this.link = link;
        this.worker = worker;
        this.reporter = reporter;
        this.disk = disk;
        this.describer = new NodeDescriber(runtime, plane, path, worker::runners, settings.maxLogFormat());
        var layers = BlobStore.in(disk.sibling("project-files"));
        worker.contents().storeLayersIn(layers);
        worker.images().users().persistTo(disk.sibling("image-users"));
        worker.images().pulled().persistTo(disk.sibling("pulled-images"));
        worker.images().protectFromPowerCuts(disk.sibling("unsynced-images"), FileSystemCalls::syncFileSystem);
        AgentFeatures features = featureFactory.create(new AgentFeatures.Context(
                settings.owner().node(),
                link,
                runtime,
                worker.images(),
                layers,
                worker.volumes(),
                worker.processes(),
                () -> needsSpace(runtime)));
        this.clients = new ClientRequests(
                new TaskLogs(settings.owner().node(), link, worker, runtime),
                new TaskCommands(link, worker, runtime, worker.processes()),
                features.volumes());
        this.prober = new ConnectivityProber(settings.owner().node(), ProbeLimits.PORT, plane::respondsEncrypted);
        this.hostProber = new HostProber(
                plane::portOwner,
                plane::firewallFaults,
                plane::blockedPorts,
                features.resticVersion(),
                runtime::volumes);
        this.images = features.images();
        this.applier = new DesiredStateApplier(worker, reporter, plane, disk, this::revisionApplied);
        this.conditions = new ConditionMonitor(worker.leases()::now, () -> current.ifPresent(AgentSession::wakeSender));
        this.clock = new ClockCheck(InstantSource.system(), worker.leases()::now);
        conditions.watch(NodeCondition.Kind.CLOCK, clock);
        conditions.watch(NodeCondition.Kind.ENGINE, this::engineProblem);
        this.sessionThread = Thread.ofVirtual().name("sessions").unstarted(this::sessionLoop);
        this.describeThread = Thread.ofVirtual().name("descriptions").unstarted(this::describeLoop);
    }

    /**
     * Resumes the state saved on disk, then connects to a manager.
     *
     * @throws IOException if the saved state cannot be read
     */
    public void start() throws IOException {
        var saved = disk.read(settings.owner().node());
        reporter.onChange(this::taskStatusChanged);
        worker.onEngineChange(redescribe::raise);
        worker.onReassignedStart(redescribe::raise);
        saved.ifPresent(last -> {
            savedRevision = last.nodeState().revision();
            worker.resume(last.nodeState(), last.statuses());
            applier.resume(last.nodeState());
        });
        worker.start();
        applier.start();
        images.start();
        conditions.start();
        clients.volumes().cleanUp();
        describeThread.start();
        sessionThread.start();
    }

    /** Sets the callback to run when a manager reports that this node was removed from the cluster. */
    public void onRemoved(Runnable callback) {
        onRemoved = callback;
    }

    /** The checks whose results the agent reports. Add checks before {@link #start}. */
    public ConditionMonitor conditions() {
        return conditions;
    }

    /** The transit network according to the latest desired state; empty on a node without a data path. */
    public Optional<Transit> transit() {
        return description.flatMap(Node.Description::dataPath).flatMap(_ -> applier.transit());
    }

    /**
     * Reports an unresponsive engine, based on the latest node description. That description is rebuilt periodically
     * and whenever the engine's event stream disconnects or reconnects.
     */
    private Optional<Advice> engineProblem() throws IOException {
        var latest = description.orElseThrow(() -> new IOException("the engine has not been queried yet"));
        return latest.engine().isPresent()
                ? Optional.empty()
                : Optional.of(Advice.of("its Docker Engine is not responding", "start or restart the engine"));
    }

    /** The revision last applied to the node's DNS and load balancing. */
    public Revision appliedRevision() {
        return applied;
    }

    /** Whether the agent has a session with a manager. */
    public boolean connected() {
        return current.isPresent();
    }

    /** The pause that followed the last failed session. */
    Duration reconnectDelay() {
        return reconnectDelay;
    }

    /** The time taken to apply each new revision to DNS and load balancing. */
    public DurationHistogram.Snapshot applyTimes() {
        return applier.applyTimes();
    }

    /** Reports that the node trusts the root certificate with this digest and has a certificate that chains to it. */
    public void reportCertified(String root) {
        current.ifPresent(session -> session.reportCertified(root));
    }

    /**
     * Returns whether image cleanup should free disk space. The {@code DISK_LOW} condition lags behind the actual usage
     * and also covers the daemon's data directory, so this measures the images' disk again.
     */
    private boolean needsSpace(ContainerRuntime runtime) {
        try {
            if (!worker.cleansImages() || !conditions().has(NodeCondition.Kind.DISK_LOW)) {
                return false;
            }
            var root = runtime.describe().imageDirectory();
            return root.isPresent() && DiskUsage.of(root.get()).low();
        } catch (IOException | RuntimeFailure failure) {
            LOG.debug("cannot measure the engine's disk: {}", failure.getMessage());
            return false;
        }
    }

    private void taskStatusChanged() {
        applier.statusChanged();
        current.ifPresent(AgentSession::wakeSender);
    }

    private void revisionApplied(Revision revision) {
        applied = revision;
        current.ifPresent(session -> session.revisionApplied(revision));
    }

    private void describeLoop() {
        try {
            while (true) {
                var latest = Optional.of(describer.describe());
                if (!latest.equals(description)) {
                    description = latest;
                    current.ifPresent(session -> session.setDescription(latest.get()));
                }
                redescribe.await(AgentLimits.DESCRIBE_INTERVAL);
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private void sessionLoop() {
        var reconnects = new Reconnects(
                problem -> LOG.warn("no session with a manager: {}; the node keeps its last desired state", problem));
        try {
            while (!closed) {
                LinkBroken failure = runSession(reconnects);
                if (closed) {
                    return;
                }
                reconnectDelay = reconnects.failed(failure);
                TimeUnit.NANOSECONDS.sleep(reconnectDelay.toNanos());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    /** Runs one session until it ends, and returns the reason. */
    private LinkBroken runSession(Reconnects reconnects) throws InterruptedException {
        try (var connection = link.open()) {
            var session = new AgentSession(
                    settings.owner(),
                    connection,
                    worker,
                    reporter,
                    applier,
                    clients,
                    new PendingProbeResults(prober, hostProber),
                    conditions,
                    clock);
            session.sendHello(
                    settings.incarnation(),
                    settings.address(),
                    description(),
                    Math.max(disk.precedence(), Math.max(applied.value(), savedRevision.value())),
                    resumable,
                    hostShutdown);
            current = Optional.of(session);
            // Also send anything that changed since the Hello message.
            session.revisionApplied(applied);
            session.setDescription(description());
            if (hostShutdown) {
                session.announceHostShutdown();
            }
            session.run(reconnects::succeeded);
            return new LinkBroken("the manager closed the session");
        } catch (LinkBroken broken) {
            // Ignore a removal reported by an outdated manager: the node may have rejoined since.
            if (broken.removalPrecedence().filter(applier::mayApply).isPresent()) {
                onRemoved.run();
            }
            return broken;
        } finally {
            current.ifPresent(ended -> resumable = ended.resumable());
            current = Optional.empty();
            worker.leases().sessionEnded();
            clients.sessionEnded();
            clock.sessionEnded();
        }
    }

    private Node.Description description() {
        return description.orElseGet(describer::describe);
    }

    /** Starts no more containers, and returns the rest of the procedure for a host that shuts down. */
    public HostShutdown beginHostShutdown() {
        return beginHostShutdown(HostShutdown.Timeouts.DEFAULT);
    }

    HostShutdown beginHostShutdown(HostShutdown.Timeouts timeouts) {
        worker.setHostState(HostState.SHUTTING_DOWN);
        return new HostShutdown(worker, this::announceHostShutdown, this::handover, timeouts);
    }

    private void announceHostShutdown() {
        hostShutdown = true;
        current.ifPresent(AgentSession::announceHostShutdown);
    }

    private HostShutdown.Handover handover() {
        return current.map(AgentSession::handover).orElse(HostShutdown.Handover.UNCONFIRMED);
    }

    /** Tells the manager that the node is down from now on, or else that only its daemon is stopping temporarily. */
    @Override
    public void close() {
        boolean powersOff =
                hostShutdown && handover() != HostShutdown.Handover.UNCONFIRMED && !worker.hasStartedTasks();
        stop(powersOff ? Duration.ZERO : Limits.ANNOUNCED_SHUTDOWN_GRACE);
    }

    /** Tells the manager that the node is leaving the cluster. */
    public void leave() {
        stop(Duration.ZERO);
    }

    private void stop(Duration expectedDowntime) {
        closed = true;
        current.ifPresent(session -> session.sendGoodbye(expectedDowntime));
        sessionThread.interrupt();
        describeThread.interrupt();
        conditions.close();
        applier.close();
        prober.close();
        clients.close();
        images.close();
    }
}
