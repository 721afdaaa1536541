package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.ClusterTarget;
import io.stackctl.cli.client.call.FailoverChannel;
import io.stackctl.cli.client.call.StaleReads;
import io.stackctl.cli.client.call.WaitNotice;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ConnectionThread;
import io.stackctl.cli.client.connection.DaemonLink;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.connection.Preload;
import io.stackctl.cli.client.connection.UnixConnection;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.client.state.DaemonStatus;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.plan.Consent;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.schedule.Capacity;
import io.stackctl.view.RememberedDeploys;
import io.stackctl.wire.DeployRecordCodec;
import io.stackctl.wire.LockHolder;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.CommandStartMessage;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.InitClusterRequest;
import io.stackctl.wire.proto.LeaveClusterRequest;
import io.stackctl.wire.proto.ListContentsRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStackLocksReply;
import io.stackctl.wire.proto.ListStackLocksRequest;
import io.stackctl.wire.proto.ListStacksRequest;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.NoteRefusedDeployRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.WatchStackRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The client through which CLI commands call a manager. Calls have a deadline and are retried with the same request ID
 * while the cluster has no leader. Failures throw {@link ClusterException} with a message for the user.
 */
public final class ClusterClient implements AutoCloseable {
    private final ManagedChannel connection;
    /** The connection with its interceptors applied. */
    private final Channel channel;
    /** Releases the connection's underlying resources. */
    private final Runnable onClose;

    private final CommandId command = new CommandId();

    private Optional<CommandStartMessage> start = Optional.empty();

    private ClusterClient(ManagedChannel connection, Channel channel, Runnable onClose) {
        this.connection = connection;
        this.channel = channel;
        this.onClose = onClose;
    }

    /** Connects to a daemon, or fails immediately with the reason. */
    public static ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException {
        return host instanceof HostAddress.Unix unix ? local(unix) : connectTo(ClusterTarget.of(host));
    }

    /** Connects to the target's host or to another manager of its cluster. */
    public static ClusterClient connectTo(ClusterTarget target) throws ClusterException, InterruptedException {
        return target.host() instanceof HostAddress.Unix unix
                ? local(unix)
                : over(FailoverChannel.open(target)).withOlderClusterGuard();
    }

    private static ClusterClient local(HostAddress.Unix unix) throws ClusterException, InterruptedException {
        var thread = new ConnectionThread();
        var pendingChannel = Preload.begin(() -> UnixConnection.openLightweight(unix, thread));
        UnixConnection.probe(unix);
        var channel = pendingChannel.await();
        return new ClusterClient(channel, channel, thread::close).withOlderClusterGuard();
    }

    /** Connects through an ssh command line that runs {@code stackctl dial-stdio}. */
    public static ClusterClient overSsh(List<String> command) throws ClusterException, InterruptedException {
        var link = DaemonLink.overRelay(command, "ssh", /* showErrors= */ false);
        return new ClusterClient(link.channel(), link.channel(), link.release());
    }

    /** Returns a client that uses {@code channel} and closes it when the client is closed. */
    public static ClusterClient over(ManagedChannel channel) {
        return new ClusterClient(channel, channel, () -> {});
    }

    /** Returns a client that rejects a request if an older manager would ignore part of it. */
    public ClusterClient withOlderClusterGuard() {
        return new ClusterClient(connection, ClientInterceptors.intercept(channel, new OlderClusterGuard()), onClose);
    }

    /**
     * Returns a client that accepts possibly stale responses from the queried manager. Closing either client closes
     * both.
     *
     * @param notices receives one notice of how old the data is
     */
    public ClusterClient withStaleReads(Consumer<String> notices) {
        return new ClusterClient(
                connection, ClientInterceptors.intercept(connection, new StaleReads(notices)), onClose);
    }

    /**
     * Returns a client that reports why a call is taking long. Closing either client closes both.
     *
     * @param notices receives a notice, with the reason, when the managers cannot make progress
     */
    public ClusterClient withWaitNotices(Consumer<String> notices) {
        return new ClusterClient(
                connection, ClientInterceptors.intercept(channel, new WaitNotice(connection, notices)), onClose);
    }

    /** Returns a client whose changes need the target's consent. Closing either client closes both. */
    public ClusterClient withChangeTarget(ChangeTarget target) {
        return new ClusterClient(connection, ClientInterceptors.intercept(channel, new ChangeGuard(target)), onClose);
    }

    /** Returns a client whose first change has the condition. Closing either client closes both. */
    public ClusterClient withCondition(ConditionalChange condition) {
        return new ClusterClient(connection, ClientInterceptors.intercept(channel, condition), onClose);
    }

    /** Makes later plans and deploys ask the registries again. Until then, they share this client's earlier lookups. */
    public void forgetImageLookups() {
        command.renew();
    }

    /**
     * Makes this client's deploys and removals count as started now. The managers refuse such a deploy if it would undo a command that
     * started later, so call this before anything that builds or waits.
     */
    public void markStart(String stack) throws ClusterException, InterruptedException {
        start = Optional.of(listLocks(stack).getCommandStart());
    }

    /**
     * Acquires the lock that is required to change the given stacks.
     *
     * @param purpose one word that tells other users why the lock is held
     * @param timeout how long to wait for the lock
     * @param onWait receives the current holder while waiting
     * @throws ClusterException with {@link ClusterException.Reason#LOCKED} if another client holds the lock for longer
     *     than {@code timeout}
     */
    public StackLock lock(
            List<String> stacks, String holder, String purpose, Duration timeout, Consumer<LockHolder> onWait)
            throws ClusterException, InterruptedException {
        var request = LockStacksRequest.newBuilder()
                .addAllStacks(stacks)
                .setHolder(holder)
                .setPurpose(purpose)
                .setToken(UUID.randomUUID().toString())
                .build();
        return StackLock.acquire(ControlGrpc.newBlockingV2Stub(channel), request, timeout, onWait);
    }

    public Responses.DeployResult deploy(Requests.Deploy deploy, StackLock lock)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.deploy(newRequestId(), command, deploy).toBuilder();
        var stored = StoredArchives.unchanged(deploy.stack(), revisions());
        var missing = request.getConfigContentsList().stream()
                .filter(content -> !stored.contains(content.getName()))
                .toList();
        request.clearConfigContents().addAllConfigContents(missing);
        start.ifPresent(request::setCommandStart);
        return Calls.withRetries(() -> {
            var control = control(Limits.DEPLOY_TIMEOUT);
            var message = request.setLockToken(lock.token()).build();
            var reply = message.getCanary() > 0 ? control.deployCanary(message) : control.deploy(message);
            lock.markWritten();
            return ResponseMessages.deployResult(reply);
        });
    }

    /** Returns what {@link #deploy} would do with the same request. */
    public Responses.Preview plan(Requests.Deploy deploy) throws ClusterException, InterruptedException {
        var request = RequestMessages.deploy(newRequestId(), command, deploy).toBuilder()
                .setTakesWarnings(true)
                .build();
        return Calls.withRetries(
                () -> ResponseMessages.preview(control(Limits.DEPLOY_TIMEOUT).planStack(request)));
    }

    /** The holder of the stack's lock, followed by the clients that wait to write. */
    public List<LockHolder> lockQueue(String stack) throws ClusterException, InterruptedException {
        return listLocks(stack).getClaimsList().stream()
                .map(LockHolder::fromMessage)
                .toList();
    }

    private ListStackLocksReply listLocks(String stack) throws ClusterException, InterruptedException {
        var request = ListStackLocksRequest.newBuilder().setStack(stack).build();
        return Calls.withRetries(() -> control(Limits.CALL_TIMEOUT).listStackLocks(request));
    }

    public Optional<Stack> stack(String name) throws ClusterException, InterruptedException {
        return stacks().stream()
                .map(Responses.StackSummary::stack)
                .filter(stack -> stack.name().equals(name) && !stack.removing())
                .findFirst();
    }

    /** Tells the leader that a deploy has changed nothing. It is tried once, because the command is about to fail anyway. */
    public void noteRefusedDeploy(String stack, Optional<String> commit, Duration timeout) {
        var request = NoteRefusedDeployRequest.newBuilder().setStack(stack);
        commit.ifPresent(request::setGitRevision);
        try {
            control(timeout).noteRefusedDeploy(request.build());
        } catch (StatusRuntimeException _) {
            // The manager is older or unavailable, or the client may not deploy. The deploy's own error matters more.
        }
    }

    public Responses.RollbackResult rollback(
            String stack, RollbackIntent intent, String author, String message, RollbackOptions options, StackLock lock)
            throws ClusterException, InterruptedException {
        var request = RollbackStackRequest.newBuilder()
                .setRequestId(newRequestId())
                .setName(stack)
                .setAllowPending(options.allowPending())
                .setKeepSecrets(options.keepSecrets())
                .addAllAccept(options.accepted())
                .setAuthor(author)
                .setMessage(message);
        switch (intent) {
            case RollbackIntent.ToRevision(long number) -> request.setTo(number);
            case RollbackIntent.Abort _ -> request.setAbort(true);
            case RollbackIntent.BackFrom(long revision, boolean unfinished) ->
                request.setSeenRevision(revision).setSeenUnfinished(unfinished);
            case RollbackIntent.Back _ -> {}
        }
        switch (options.purpose()) {
            case RollbackPurpose.Previous _ -> request.setPrevious(true);
            case RollbackPurpose.RefusedDeploy _ -> request.setFollowsRefusal(true);
            case RollbackPurpose.OwnRelease(var commit) -> commit.ifPresent(request.setPipeline(true)::setGitRevision);
            case RollbackPurpose.Latest _ -> {}
        }
        var result = Calls.withRetries(() -> ResponseMessages.rollbackResult(control(Limits.CALL_TIMEOUT)
                .rollbackStack(request.setLockToken(lock.token()).build())));
        lock.markWritten();
        return result;
    }

    /** Throws if the removal would be refused. */
    public void checkRemoval(List<String> names, StackLock lock) throws ClusterException, InterruptedException {
        var request = RemoveStacksRequest.newBuilder()
                .setRequestId(newRequestId())
                .addAllNames(names)
                .setDryRun(true);
        Calls.withRetries(() -> control(Limits.CALL_TIMEOUT)
                .removeStacks(request.setLockToken(lock.token()).build()));
    }

    public RemoveStacksReply removeStacks(List<String> names, StackLock lock)
            throws ClusterException, InterruptedException {
        var request =
                RemoveStacksRequest.newBuilder().setRequestId(newRequestId()).addAllNames(names);
        start.ifPresent(request::setCommandStart);
        return Calls.withRetries(() -> control(Limits.CALL_TIMEOUT)
                .removeStacks(request.setLockToken(lock.token()).build()));
    }

    public Responses.ServiceChangeResult createService(Requests.Service service)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.create(newRequestId(), service);
        return Calls.withRetries(
                () -> ResponseMessages.service(control(Limits.DEPLOY_TIMEOUT).createService(request)));
    }

    /** Updates a service. {@code basedOn} is the service as it was when its spec was edited. */
    public Responses.ServiceChangeResult updateService(Service basedOn, Requests.Service service)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.update(newRequestId(), basedOn, service);
        return Calls.withRetries(
                () -> ResponseMessages.service(control(Limits.DEPLOY_TIMEOUT).updateService(request)));
    }

    /** Rolls a service back to its previous spec. */
    public Responses.ServiceChangeResult rollbackService(String nameOrId, boolean keepSecrets, Consent consent)
            throws ClusterException, InterruptedException {
        var request = RollbackServiceRequest.newBuilder()
                .setKeepSecrets(keepSecrets)
                .addAllAccept(consent.tokens())
                .setAuthor(consent.author())
                .setRequestId(newRequestId())
                .setNameOrId(nameOrId)
                .build();
        return Calls.withRetries(
                () -> ResponseMessages.service(control(Limits.CALL_TIMEOUT).rollbackService(request)));
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> removeServices(List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = removal(namesOrIds);
        return Calls.withRetries(() -> control(Limits.CALL_TIMEOUT).removeServices(request))
                .getResultsList();
    }

    /** Watches one service, by ID, until the feed is closed. */
    public StackFeed watchService(String id, String name) {
        return new StackFeed(
                ControlGrpc.newBlockingV2Stub(channel),
                WatchStackRequest.newBuilder().setName(name).setServiceId(id).build());
    }

    /**
     * Watches a stack until the feed is closed. With {@code includeRemoving}, the feed keeps reporting on a stack that
     * is being removed, until it is gone.
     */
    public StackFeed watch(String stack, boolean includeRemoving) {
        return new StackFeed(
                ControlGrpc.newBlockingV2Stub(channel),
                WatchStackRequest.newBuilder()
                        .setName(stack)
                        .setIncludeRemoving(includeRemoving)
                        .build());
    }

    public List<RememberedDeploys> rememberedDeploys() throws ClusterException, InterruptedException {
        var request = ListStacksRequest.newBuilder().setRememberedDeploys(true).build();
        return Calls.withRetries(
                () -> control(Limits.CALL_TIMEOUT).listStacks(request).getRememberedDeploysList().stream()
                        .map(DeployRecordCodec::fromMessage)
                        .toList());
    }

    public List<Responses.StackSummary> stacks() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> ResponseMessages.stacks(
                control(Limits.CALL_TIMEOUT).listStacks(ListStacksRequest.getDefaultInstance())));
    }

    /**
     * Lists the services of a stack, or all services if {@code stack} is empty. A non-empty {@code namesOrIds} filters
     * the list.
     */
    public Responses.Services services(Optional<String> stack, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = ListServicesRequest.newBuilder()
                .setStack(stack.orElse(""))
                .addAllNamesOrIds(namesOrIds)
                .build();
        return Calls.withRetries(
                () -> ResponseMessages.services(control(Limits.CALL_TIMEOUT).listServices(request)));
    }

    /**
     * Lists the tasks of a stack, or all tasks if {@code stack} is empty. A non-empty {@code services} filters the
     * list.
     */
    public Responses.Tasks tasks(Optional<String> stack, List<String> services)
            throws ClusterException, InterruptedException {
        var request = ListTasksRequest.newBuilder()
                .setStack(stack.orElse(""))
                .addAllServices(services)
                .build();
        return Calls.withRetries(
                () -> ResponseMessages.tasks(control(Limits.CALL_TIMEOUT).listTasks(request)));
    }

    /** Returns why nodes cannot take another task of the service. */
    public List<Capacity.NodeReason> placementRejections(String service) throws ClusterException, InterruptedException {
        var request = ListTasksRequest.newBuilder()
                .addServices(service)
                .setExplainPlacement(true)
                .build();
        return Calls.withRetries(() -> control(Limits.CALL_TIMEOUT).listTasks(request).getRejectionsList().stream()
                .map(rejection -> new Capacity.NodeReason(new NodeId(rejection.getNodeId()), rejection.getReason()))
                .toList());
    }

    /** Lists the tasks on the nodes with the given IDs. */
    public Responses.Tasks tasksOn(List<String> nodes) throws ClusterException, InterruptedException {
        var request = ListTasksRequest.newBuilder().addAllNodes(nodes).build();
        return Calls.withRetries(
                () -> ResponseMessages.tasks(control(Limits.CALL_TIMEOUT).listTasks(request)));
    }

    public Responses.Nodes nodes() throws ClusterException, InterruptedException {
        return nodes(ListNodesRequest.getDefaultInstance());
    }

    /** Asks for the managers only. */
    public Responses.Nodes managers() throws ClusterException, InterruptedException {
        return nodes(ListNodesRequest.newBuilder().setManagersOnly(true).build());
    }

    private Responses.Nodes nodes(ListNodesRequest request) throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var reply = control(Limits.CALL_TIMEOUT).listNodes(request);
            return new Responses.Nodes(
                    ResponseMessages.nodes(reply.getNodesList()),
                    connection instanceof FailoverChannel remote
                            ? remote.self().orElse(reply.getSelf())
                            : reply.getSelf(),
                    reply.getLeader(),
                    List.copyOf(reply.getSilentList()),
                    List.copyOf(reply.getNeedingRotationList()),
                    reply.hasCallerGrant() ? TrustCodec.grant(reply.getCallerGrant()) : Grant.ADMIN);
        });
    }

    /** What the cluster lets this client do, or empty if no manager responds. It does not wait for a quorum. */
    public Optional<Grant> currentGrant() throws InterruptedException {
        try {
            return Optional.of(withStaleReads(_ -> {}).managers().grant());
        } catch (ClusterException unanswered) {
            // The command's own request reports the cause.
            return Optional.empty();
        }
    }

    /** Creates a secret or config and returns its ID. */
    public String create(ContentKind kind, Requests.Content content) throws ClusterException, InterruptedException {
        var request = RequestMessages.content(newRequestId(), content);
        return Calls.withRetries(() -> switch (kind) {
            case SECRET -> control(Limits.CALL_TIMEOUT).createSecret(request).getId();
            case CONFIG -> control(Limits.CALL_TIMEOUT).createConfig(request).getId();
        });
    }

    /** Lists the named secrets or configs, or all of them if none is named. */
    public Responses.Contents contents(ContentKind kind, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request =
                ListContentsRequest.newBuilder().addAllNamesOrIds(namesOrIds).build();
        return Calls.withRetries(() -> ResponseMessages.contents(
                switch (kind) {
                    case SECRET -> control(Limits.CALL_TIMEOUT).listSecrets(request);
                    case CONFIG -> control(Limits.CALL_TIMEOUT).listConfigs(request);
                }));
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> remove(ContentKind kind, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = removal(namesOrIds);
        var reply = Calls.withRetries(() -> switch (kind) {
            case SECRET -> control(Limits.CALL_TIMEOUT).removeSecrets(request);
            case CONFIG -> control(Limits.CALL_TIMEOUT).removeConfigs(request);
        });
        return reply.getResultsList();
    }

    private static RemoveContentsRequest removal(List<String> namesOrIds) {
        return RemoveContentsRequest.newBuilder()
                .setRequestId(newRequestId())
                .addAllNamesOrIds(namesOrIds)
                .build();
    }

    /**
     * Streams log lines in timestamp order. The feed ends after the last line, or never when following.
     *
     * @param warnings receives warnings about logs that are unavailable
     */
    public LogFeed logs(Requests.Logs logs, Consumer<String> warnings) {
        return new LogFeed(ControlGrpc.newBlockingV2Stub(channel), RequestMessages.logs(logs), warnings);
    }

    /**
     * Streams events. {@code missed} receives the number of events that were discarded before they could be delivered.
     */
    public EventFeed events(EventFeed.Query query, LongConsumer missed) {
        return new EventFeed(EventsGrpc.newBlockingV2Stub(channel), query, missed);
    }

    /** Returns the client for container operations, on the same connection. */
    public ContainerClient containers() {
        return new ContainerClient(channel);
    }

    /** Returns the client for stored images, on the same connection. */
    public ImageClient images() {
        return new ImageClient(channel);
    }

    /** Returns the client for volumes, on the same connection. */
    public VolumeClient volumes() {
        return new VolumeClient(channel, InstantSource.system());
    }

    public DaemonStatus status() throws ClusterException {
        return Calls.once(
                () -> new DaemonStatus(daemon(Limits.CALL_TIMEOUT).status(DaemonStatusRequest.getDefaultInstance())));
    }

    /** Creates a cluster on the daemon's node. This method sets the request ID. */
    public InitClusterReply initCluster(InitClusterRequest cluster) throws ClusterException, InterruptedException {
        var request = cluster.toBuilder().setRequestId(newRequestId()).build();
        return Calls.withRetries(() -> daemon(Limits.NODE_START_TIMEOUT).initCluster(request));
    }

    /** Returns the client for stack and cluster revisions, on the same connection. */
    public RevisionClient revisions() {
        return new RevisionClient(channel, command);
    }

    /** Returns the client for manual operations on services, on the same connection. */
    public OperationClient operations() {
        return new OperationClient(channel);
    }

    /** Returns the client for networks, on the same connection. */
    public NetworkClient networks() {
        return new NetworkClient(channel);
    }

    /** Returns the client for the swarm and its nodes, on the same connection. */
    public SwarmClient swarm() {
        return new SwarmClient(channel);
    }

    /** Returns the client for client certificates, on the same connection. */
    public CertificateClient certificates() {
        return new CertificateClient(channel);
    }

    public BackupClient backups() {
        return new BackupClient(channel);
    }

    public WebhookClient webhooks() {
        return new WebhookClient(channel);
    }

    public TrustRuleClient trustRules() {
        return new TrustRuleClient(channel);
    }

    /** Returns the client for backup and disaster recovery, on the same connection. */
    public DisasterRecoveryClient disasterRecovery() {
        return new DisasterRecoveryClient(channel);
    }

    /** Leaves the swarm. Returns once everything that belongs to the swarm is removed from the node. */
    public List<String> leaveCluster(boolean force) throws ClusterException {
        var request = LeaveClusterRequest.newBuilder().setForce(force).build();
        return Calls.once(() ->
                List.copyOf(daemon(Limits.LEAVE_TIMEOUT).leaveCluster(request).getWarningsList()));
    }

    private ControlGrpc.ControlBlockingStub control(Duration deadline) {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private DaemonGrpc.DaemonBlockingStub daemon(Duration deadline) {
        return DaemonGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    @Override
    public void close() {
        connection.shutdownNow();
        onClose.run();
    }
}
