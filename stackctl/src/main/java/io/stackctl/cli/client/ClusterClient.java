package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.stackctl.cluster.Service;
import io.stackctl.wire.LockHolder;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.LeaveClusterRequest;
import io.stackctl.wire.proto.ListContentsRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStacksRequest;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.WatchStackRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A manager, as commands see it. Calls have a deadline, and are made again with the same request id while the cluster
 * has no leader. Each throws {@link ClusterException} with a sentence for the user.
 */
public final class ClusterClient implements AutoCloseable {
    private final ManagedChannel connection;
    /** The connection, with what is done to each call on it. */
    private final Channel channel;
    /** Ends what the connection goes through. */
    private final Runnable onClose;

    private ClusterClient(ManagedChannel connection, Channel channel, Runnable onClose) {
        this.connection = connection;
        this.channel = channel;
        this.onClose = onClose;
    }

    /** Connects to a daemon, or says at once why that cannot be. */
    public static ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException {
        return switch (host) {
            case HostAddress.Unix here -> {
                var thread = new ConnectionThread();
                var made = Ahead.begin(() -> UnixConnection.quick(here, thread));
                UnixConnection.probe(here);
                var channel = made.await();
                yield new ClusterClient(channel, channel, thread::close);
            }
            case HostAddress.Ssh there -> {
                var ssh = SshConnection.open(SshConnection.command("ssh", there));
                var thread = new ConnectionThread();
                var channel = UnixConnection.open(ssh.socket(), thread);
                yield new ClusterClient(channel, channel, () -> {
                    thread.close();
                    ssh.close();
                });
            }
            case HostAddress.Tcp there -> {
                var file = there.certificate()
                        .orElseThrow(() -> new ClusterException(
                                ClusterException.Reason.REFUSED,
                                there + " needs a client certificate: name its file with --certificate or"
                                        + " $STACKCTL_CERTIFICATE. An operator makes one with: stackctl swarm client"
                                        + " create"));
                var own = ClientCertificate.read(file);
                own.checkHolds(file.toString(), Instant.now());
                var first = FirstToReply.of(ManagerFile.candidates(there), TcpConnection::probe);
                var thread = new ConnectionThread();
                var connection = TcpConnection.open(first, own, thread);
                Channel channel = there.managers()
                        .map(kept -> ClientInterceptors.intercept(connection, new ManagerFile(kept)))
                        .orElse(connection);
                yield new ClusterClient(connection, channel, thread::close);
            }
        };
    }

    /** Over a channel of the caller's choice; the client closes it. */
    public static ClusterClient over(ManagedChannel channel) {
        return new ClusterClient(channel, channel, () -> {});
    }

    /**
     * The same, content with what the manager knows that is asked, which may be old; closing either closes both.
     *
     * @param told hears once how old it is
     */
    public ClusterClient stale(Consumer<String> told) {
        return new ClusterClient(connection, ClientInterceptors.intercept(connection, new StaleReads(told)), onClose);
    }

    /**
     * The same, for somebody who waits for its answers; closing either closes both.
     *
     * @param told hears when the managers decide nothing, and why
     */
    public ClusterClient telling(Consumer<String> told) {
        return new ClusterClient(
                connection, ClientInterceptors.intercept(channel, new WaitNotice(connection, told)), onClose);
    }

    /**
     * Takes the lock of stacks, and with it the right to write them.
     *
     * @param purpose what for, in a word that others read
     * @param limit how long to wait for it
     * @param waiting hears who is in the way
     * @throws ClusterException with {@link ClusterException.Reason#LOCKED} when somebody else has it for too long
     */
    public StackLock lock(List<String> stacks, String who, String purpose, Duration limit, Consumer<LockHolder> waiting)
            throws ClusterException, InterruptedException {
        var request = LockStacksRequest.newBuilder()
                .addAllStacks(stacks)
                .setHolder(who)
                .setPurpose(purpose)
                .setToken(UUID.randomUUID().toString())
                .build();
        return StackLock.take(ControlGrpc.newBlockingV2Stub(channel), request, limit, waiting);
    }

    public Responses.Deployed deploy(Requests.Deploy deploy, StackLock lock)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.deploy(newRequestId(), deploy).toBuilder();
        return Calls.retried(() -> {
            var control = control(Limits.DEPLOY_CALL);
            var message = request.setLockToken(lock.token()).build();
            return ResponseMessages.deployed(
                    message.getCanary() > 0 ? control.deployCanary(message) : control.deploy(message));
        });
    }

    /** What {@link #deploy} would do with the same. */
    public Responses.Preview plan(Requests.Deploy deploy) throws ClusterException, InterruptedException {
        var request = RequestMessages.deploy(newRequestId(), deploy).toBuilder()
                .setTakesWarnings(true)
                .build();
        return Calls.retried(
                () -> ResponseMessages.preview(control(Limits.DEPLOY_CALL).planStack(request)));
    }

    /** Takes a stack back. {@code to}: a revision that is kept, or 0 for the newest before that settled. */
    public Responses.Deployed rollback(
            String stack, long to, String author, String message, boolean allowPending, StackLock lock)
            throws ClusterException, InterruptedException {
        var request = RollbackStackRequest.newBuilder()
                .setRequestId(newRequestId())
                .setName(stack)
                .setTo(to)
                .setAllowPending(allowPending)
                .setAuthor(author)
                .setMessage(message);
        return Calls.retried(() -> ResponseMessages.deployed(control(Limits.CALL)
                .rollbackStack(request.setLockToken(lock.token()).build())));
    }

    public Responses.Removed removeStacks(List<String> names, StackLock lock)
            throws ClusterException, InterruptedException {
        var request =
                RemoveStacksRequest.newBuilder().setRequestId(newRequestId()).addAllNames(names);
        return Calls.retried(() -> ResponseMessages.removed(control(Limits.CALL)
                .removeStacks(request.setLockToken(lock.token()).build())));
    }

    public Responses.ServiceChanged createService(Requests.Service service)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.create(newRequestId(), service);
        return Calls.retried(
                () -> ResponseMessages.service(control(Limits.DEPLOY_CALL).createService(request)));
    }

    /** {@code basedOn}: as it was when its spec was edited. */
    public Responses.ServiceChanged updateService(Service basedOn, Requests.Service service)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.update(newRequestId(), basedOn, service);
        return Calls.retried(
                () -> ResponseMessages.service(control(Limits.DEPLOY_CALL).updateService(request)));
    }

    /** To the spec before. */
    public Responses.ServiceChanged rollbackService(String nameOrId) throws ClusterException, InterruptedException {
        var request = RollbackServiceRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNameOrId(nameOrId)
                .build();
        return Calls.retried(() -> ResponseMessages.service(control(Limits.CALL).rollbackService(request)));
    }

    /** One answer for each name. */
    public List<Responses.RemovedContent> removeServices(List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = removal(namesOrIds);
        return ResponseMessages.removals(
                Calls.retried(() -> control(Limits.CALL).removeServices(request)));
    }

    /** Follows one service, by its id, until the feed is closed. */
    public StackFeed watchService(String id, String name) {
        return new StackFeed(
                ControlGrpc.newBlockingV2Stub(channel),
                WatchStackRequest.newBuilder().setName(name).setServiceId(id).build());
    }

    /** Follows a stack until the feed is closed. {@code includeRemoving}: to the end of a removal. */
    public StackFeed watch(String stack, boolean includeRemoving) {
        return new StackFeed(
                ControlGrpc.newBlockingV2Stub(channel),
                WatchStackRequest.newBuilder()
                        .setName(stack)
                        .setIncludeRemoving(includeRemoving)
                        .build());
    }

    public List<Responses.StackSummary> stacks() throws ClusterException, InterruptedException {
        return Calls.retried(
                () -> ResponseMessages.stacks(control(Limits.CALL).listStacks(ListStacksRequest.getDefaultInstance())));
    }

    /** Lists services of a stack, or of all when it is empty; {@code namesOrIds} narrow the list when there are any. */
    public Responses.Services services(Optional<String> stack, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = ListServicesRequest.newBuilder()
                .setStack(stack.orElse(""))
                .addAllNamesOrIds(namesOrIds)
                .build();
        return Calls.retried(
                () -> ResponseMessages.services(control(Limits.CALL).listServices(request)));
    }

    /** Lists tasks of a stack, or of all when it is empty; {@code services} narrow the list when there are any. */
    public Responses.Tasks tasks(Optional<String> stack, List<String> services)
            throws ClusterException, InterruptedException {
        var request = ListTasksRequest.newBuilder()
                .setStack(stack.orElse(""))
                .addAllServices(services)
                .build();
        return Calls.retried(() -> ResponseMessages.tasks(control(Limits.CALL).listTasks(request)));
    }

    /** Lists the tasks on nodes, by their ids. */
    public Responses.Tasks tasksOn(List<String> nodes) throws ClusterException, InterruptedException {
        var request = ListTasksRequest.newBuilder().addAllNodes(nodes).build();
        return Calls.retried(() -> ResponseMessages.tasks(control(Limits.CALL).listTasks(request)));
    }

    public Responses.Nodes nodes() throws ClusterException, InterruptedException {
        return Calls.retried(() -> {
            var reply = control(Limits.CALL).listNodes(ListNodesRequest.getDefaultInstance());
            return new Responses.Nodes(
                    ResponseMessages.nodes(reply.getNodesList()),
                    reply.getSelf(),
                    reply.getLeader(),
                    List.copyOf(reply.getSilentList()),
                    List.copyOf(reply.getNeedingRotationList()));
        });
    }

    /** The id of what was made. */
    public String create(ContentKind kind, Requests.Content content) throws ClusterException, InterruptedException {
        var request = RequestMessages.content(newRequestId(), content);
        return Calls.retried(() -> switch (kind) {
            case SECRET -> control(Limits.CALL).createSecret(request).getId();
            case CONFIG -> control(Limits.CALL).createConfig(request).getId();
        });
    }

    /** All of a kind, or those that are named. */
    public Responses.Contents contents(ContentKind kind, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request =
                ListContentsRequest.newBuilder().addAllNamesOrIds(namesOrIds).build();
        return Calls.retried(() -> ResponseMessages.contents(
                switch (kind) {
                    case SECRET -> control(Limits.CALL).listSecrets(request);
                    case CONFIG -> control(Limits.CALL).listConfigs(request);
                }));
    }

    /** One answer for each name. */
    public List<Responses.RemovedContent> remove(ContentKind kind, List<String> namesOrIds)
            throws ClusterException, InterruptedException {
        var request = removal(namesOrIds);
        var reply = Calls.retried(() -> switch (kind) {
            case SECRET -> control(Limits.CALL).removeSecrets(request);
            case CONFIG -> control(Limits.CALL).removeConfigs(request);
        });
        return ResponseMessages.removals(reply);
    }

    private static RemoveContentsRequest removal(List<String> namesOrIds) {
        return RemoveContentsRequest.newBuilder()
                .setRequestId(newRequestId())
                .addAllNamesOrIds(namesOrIds)
                .build();
    }

    /**
     * Lines in the order of their times; ends when all are there, or never when following.
     *
     * @param warnings hears which lines cannot be had, and why
     */
    public LogFeed logs(Requests.Logs logs, Consumer<String> warnings) {
        return new LogFeed(ControlGrpc.newBlockingV2Stub(channel), RequestMessages.logs(logs), warnings);
    }

    /** {@code missed}: hears of events that were forgotten before they could be told. */
    public EventFeed events(EventFeed.Question question, LongConsumer missed) {
        return new EventFeed(EventsGrpc.newBlockingV2Stub(channel), question, missed);
    }

    /** For commands in containers, and other uses of them; over the same connection. */
    public ContainerClient containers() {
        return new ContainerClient(channel);
    }

    public Responses.DaemonStatus status() throws ClusterException {
        return Calls.once(() -> ResponseMessages.status(daemon().status(DaemonStatusRequest.getDefaultInstance())));
    }

    public Responses.Initialized initCluster(Requests.InitCluster cluster)
            throws ClusterException, InterruptedException {
        var request = RequestMessages.initCluster(newRequestId(), cluster);
        return Calls.retried(() -> {
            var reply = daemon().initCluster(request);
            return new Responses.Initialized(
                    reply.getNodeId(),
                    new SwarmClient.Token(reply.getWorkerToken(), reply.getAddress()),
                    reply.getUnlockKey());
        });
    }

    /** For revisions, of stacks and of the cluster; over the same connection. */
    public RevisionClient revisions() {
        return new RevisionClient(channel);
    }

    /** For what is done to services by hand; over the same connection. */
    public OperationClient operations() {
        return new OperationClient(channel);
    }

    /** For networks; over the same connection. */
    public NetworkClient networks() {
        return new NetworkClient(channel);
    }

    /** For what is asked of the swarm itself and its nodes; over the same connection. */
    public SwarmClient swarm() {
        return new SwarmClient(channel);
    }

    /** For what is asked about certificates of tools like this one; over the same connection. */
    public CertificateClient certificates() {
        return new CertificateClient(channel);
    }

    /** For what is asked when a cluster is lost, or may be; over the same connection. */
    public DisasterClient disaster() {
        return new DisasterClient(channel);
    }

    /** Returns when nothing of the swarm is left on the node. */
    public List<String> leaveCluster(boolean force) throws ClusterException {
        var request = LeaveClusterRequest.newBuilder().setForce(force).build();
        return Calls.once(() -> List.copyOf(DaemonGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.LEAVE_CALL.toMillis(), TimeUnit.MILLISECONDS)
                .leaveCluster(request)
                .getWarningsList()));
    }

    private ControlGrpc.ControlBlockingStub control(Duration deadline) {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private DaemonGrpc.DaemonBlockingStub daemon() {
        return DaemonGrpc.newBlockingStub(channel).withDeadlineAfter(Limits.CALL.toMillis(), TimeUnit.MILLISECONDS);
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
