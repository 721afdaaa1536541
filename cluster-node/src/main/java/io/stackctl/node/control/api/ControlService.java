package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.control.leader.Forwarding;
import io.stackctl.node.control.leader.LeaderAddress;
import io.stackctl.node.control.leader.ReachableManagers;
import io.stackctl.node.control.logs.TaskLogs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.IfUnchanged;
import io.stackctl.node.control.request.OrderedRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.trust.Principal;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.Owners;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.release.RunTemplates;
import io.stackctl.wire.CommandOrderCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SeenVersionCodec;
import io.stackctl.wire.proto.AwaitRevisionReply;
import io.stackctl.wire.proto.AwaitRevisionRequest;
import io.stackctl.wire.proto.BackupPart;
import io.stackctl.wire.proto.BackupRequest;
import io.stackctl.wire.proto.ClusterMessage;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateContentReply;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.CreateNetworkReply;
import io.stackctl.wire.proto.CreateNetworkRequest;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeClusterRequest;
import io.stackctl.wire.proto.DescribeRevisionRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.IssueClientCertificateReply;
import io.stackctl.wire.proto.IssueClientCertificateRequest;
import io.stackctl.wire.proto.JoinTokenReply;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.LabelContentReply;
import io.stackctl.wire.proto.LabelContentRequest;
import io.stackctl.wire.proto.ListClientCertificatesReply;
import io.stackctl.wire.proto.ListClientCertificatesRequest;
import io.stackctl.wire.proto.ListContentsReply;
import io.stackctl.wire.proto.ListContentsRequest;
import io.stackctl.wire.proto.ListNetworksReply;
import io.stackctl.wire.proto.ListNetworksRequest;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListServicesReply;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStackLocksReply;
import io.stackctl.wire.proto.ListStackLocksRequest;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListStacksRequest;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.LockStacksReply;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.proto.NoteRefusedDeployReply;
import io.stackctl.wire.proto.NoteRefusedDeployRequest;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveNodeReply;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.RotateRootReply;
import io.stackctl.wire.proto.RotateRootRequest;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.StackSpecMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.UnlockKeyReply;
import io.stackctl.wire.proto.UnlockKeyRequest;
import io.stackctl.wire.proto.UpdateClientCertificatesRequest;
import io.stackctl.wire.proto.UpdateClusterReply;
import io.stackctl.wire.proto.UpdateClusterRequest;
import io.stackctl.wire.proto.UpdateNodeReply;
import io.stackctl.wire.proto.UpdateNodeRequest;
import io.stackctl.wire.proto.UpdateServiceRequest;
import io.stackctl.wire.proto.WatchStackRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The gRPC endpoint for clients. Each method only decodes the request, submits it to the control loop or reads the
 * published state, and encodes the response.
 */
public final class ControlService extends ControlGrpc.ControlImplBase {
    /** The lock holder shown to waiting clients when a Docker client deploys a stack one API call at a time. */
    private static final String DOCKER_CLIENT_HOLDER = "a Docker client";

    private final NodeId self;
    private final Publisher publisher;
    private final ControlLoop loop;
    private final DeployCalls deploys;
    private final TaskLogs logs;
    private final StackLocks locks;
    private final CommandStarts starts;
    private final RefusedDeploys refusals = new RefusedDeploys(InstantSource.system());
    private final ClusterCalls cluster;
    private final ClientCertificateCalls clients;
    private final ServiceCalls services;
    private final ContentCalls contents;
    private final NetworkCalls networks;
    private final Diagnosis diagnosis;
    private final UnlockKeyRollout unlockKeys;
    private final LeaderAddress leader;
    private final ReachableManagers managers;

    public ControlService(
            NodeId self,
            Publisher publisher,
            ControlLoop loop,
            LeaderAddress leader,
            ImageDigests digests,
            TaskLogs logs,
            StackLocks locks,
            Certificates certificates,
            Diagnosis diagnosis,
            UnlockKeyRollout unlockKeys,
            ReachableManagers managers,
            PortCheck ports,
            VolumeSurvey volumes,
            DemotionCheck demotions) {
        this.managers = managers;
        this.leader = leader;
        this.diagnosis = diagnosis;
        this.unlockKeys = unlockKeys;
        this.self = self;
        this.publisher = publisher;
        this.loop = loop;
        this.deploys = new DeployCalls(publisher, loop, digests, ports, volumes);
        this.logs = logs;
        this.locks = locks;
        this.starts = new CommandStarts(publisher, loop);
        var parts = new StackParts(
                loop, (id, stack) -> lockForWrite(id, List.of(stack), "", DOCKER_CLIENT_HOLDER, "deploy"));
        this.services = new ServiceCalls(publisher, loop, digests, parts, ports, volumes);
        this.contents = new ContentCalls(publisher, loop, parts);
        this.networks = new NetworkCalls(publisher, loop, parts);
        this.clients = new ClientCertificateCalls(publisher, loop, certificates, InstantSource.system());
        this.cluster = new ClusterCalls(self, publisher, loop, certificates, clients, managers, demotions, unlockKeys);
    }

    @Override
    public void deploy(DeployRequest message, StreamObserver<DeployReply> observer) {
        Replies.respond(observer, () -> {
            var stacks = List.of(message.getStack().getName());
            boolean isRelease = !preparesRun(message);
            try (var _ = lockForWrite(
                    message.getRequestId(), stacks, message.getLockToken(), message.getAuthor(), "deploy")) {
                DeployReply reply = deploys.deploy(
                        message, starts.of(message.hasCommandStart(), message.getCommandStart()), isRelease);
                if (isRelease) {
                    refusals.forget(client(), message.getStack().getName());
                }
                locks.awaitsRollout(message.getLockToken());
                return reply;
            } catch (StatusException | DecodeException refused) {
                // A client reports only the failures from before it has sent its deploy.
                if (isRelease) {
                    rememberRefusal(message.getStack().getName(), message.getGitRevision());
                }
                throw refused;
            }
        });
    }

    @Override
    public void noteRefusedDeploy(NoteRefusedDeployRequest message, StreamObserver<NoteRefusedDeployReply> observer) {
        Replies.respond(observer, () -> {
            rememberRefusal(message.getStack(), message.getGitRevision());
            return NoteRefusedDeployReply.getDefaultInstance();
        });
    }

    private static boolean preparesRun(DeployRequest message) {
        return message.getStack().getServicesList().stream()
                .flatMap(service -> service.getContainer().getLabelsList().stream())
                .anyMatch(label -> label.getName().equals(RunTemplates.LABEL));
    }

    /** {@code commit} is empty if the deploy had none. */
    private void rememberRefusal(String stack, String commit) {
        if (Owners.stack(publisher.state(), stack).isPresent()) {
            refusals.remember(client(), stack, commit);
        }
    }

    private String client() {
        return RefusedDeploys.client(Principal.current(), publisher.state());
    }

    @Override
    public void deployCanary(DeployRequest message, StreamObserver<DeployReply> observer) {
        deploy(message, observer);
    }

    @Override
    public void planStack(DeployRequest message, StreamObserver<PlanMessage> observer) {
        Replies.respond(observer, () -> deploys.preview(message));
    }

    @Override
    public void rollbackStack(RollbackStackRequest message, StreamObserver<DeployReply> observer) {
        Replies.respond(observer, () -> {
            var request = new StackRequests.Rollback(
                    new RequestId(message.getRequestId()),
                    message.getName(),
                    intent(message),
                    message.getAuthor(),
                    message.getMessage(),
                    new RollbackOptions(
                            message.getAllowPending(),
                            message.getKeepSecrets(),
                            message.getAcceptList(),
                            purpose(message)));
            var stacks = List.of(message.getName());
            StackRequests.Deployed begun;
            try (var _ = lockForWrite(
                    message.getRequestId(), stacks, message.getLockToken(), message.getAuthor(), "rollback")) {
                begun = Replies.await(
                        loop.submit(IfUnchanged.of(request, SeenVersionCodec.fromMessage(message.getSeen()))));
                locks.awaitsRollout(message.getLockToken());
            }
            return deploys.replyToRollback(begun, request);
        });
    }

    private RollbackPurpose purpose(RollbackStackRequest message) {
        Optional<String> commit = Optional.of(message.getGitRevision()).filter(_ -> message.hasGitRevision());
        if (message.getPrevious()) {
            return new RollbackPurpose.Previous();
        }
        if (message.getFollowsRefusal() || refusals.isRecent(client(), message.getName(), commit)) {
            return new RollbackPurpose.RefusedDeploy();
        }
        return message.getPipeline() ? new RollbackPurpose.OwnRelease(commit) : new RollbackPurpose.Latest();
    }

    private RollbackIntent intent(RollbackStackRequest message) {
        if (message.getTo() != 0) {
            return new RollbackIntent.ToRevision(message.getTo());
        }
        if (message.getAbort() || locks.isAbort(message.getLockToken())) {
            return new RollbackIntent.Abort();
        }
        return message.getSeenRevision() == 0
                ? new RollbackIntent.Back()
                : new RollbackIntent.BackFrom(message.getSeenRevision(), message.getSeenUnfinished());
    }

    @Override
    public void listStackLocks(ListStackLocksRequest message, StreamObserver<ListStackLocksReply> observer) {
        Replies.respond(observer, () -> {
            var reply = ListStackLocksReply.newBuilder();
            locks.queue(message.getStack()).forEach(holder -> reply.addClaims(holder.toMessage()));
            return reply.setCommandStart(CommandOrderCodec.toMessage(starts.next()))
                    .build();
        });
    }

    @Override
    public void removeStacks(RemoveStacksRequest message, StreamObserver<RemoveStacksReply> observer) {
        Replies.respond(observer, () -> {
            new DetachmentWait(publisher).beforeRemovingStacks(message.getNamesList());
            var request = new StackRequests.Remove(
                    new RequestId(message.getRequestId()), message.getNamesList(), message.getDryRun());
            try (var _ =
                    lockForWrite(message.getRequestId(), message.getNamesList(), message.getLockToken(), "", "rm")) {
                var start = starts.of(message.hasCommandStart(), message.getCommandStart());
                return RemovalMessages.reply(Replies.await(loop.submit(new OrderedRequests.Remove(request, start))));
            }
        });
    }

    /**
     * Locks the stacks for a write. A retry of a completed request bypasses the lock, regardless of the current holder,
     * and gets the original response.
     */
    private StackLocks.WriteLock lockForWrite(
            String requestId, List<String> stacks, String token, String holder, String purpose) throws StatusException {
        if (publisher.state().requests().contains(new RequestId(requestId))) {
            return () -> {};
        }
        return locks.beginWrite(new TreeSet<>(stacks), token, holder.isEmpty() ? "a client" : holder, purpose);
    }

    /**
     * Runs on its own thread, like all streaming calls: gRPC does not report a client disconnect until this method has
     * returned.
     */
    @Override
    public void lockStacks(LockStacksRequest message, StreamObserver<LockStacksReply> observer) {
        try {
            var call = StackLockCall.of(message, locks, (ServerCallStreamObserver<LockStacksReply>) observer);
            Thread.ofVirtual().name("lock-stacks").start(call);
        } catch (StatusException e) {
            observer.onError(e);
        }
    }

    @Override
    public void createService(CreateServiceRequest message, StreamObserver<ServiceReply> observer) {
        Replies.respond(observer, () -> services.create(message));
    }

    @Override
    public void updateService(UpdateServiceRequest message, StreamObserver<ServiceReply> observer) {
        Replies.respond(observer, () -> services.update(message));
    }

    @Override
    public void rollbackService(RollbackServiceRequest message, StreamObserver<ServiceReply> observer) {
        Replies.respond(observer, () -> services.rollback(message));
    }

    @Override
    public void removeServices(RemoveContentsRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> services.remove(message));
    }

    @Override
    public void watchStack(WatchStackRequest message, StreamObserver<StackStatusMessage> observer) {
        Thread.ofVirtual().name("watch-stack").start(new StackWatch(message, publisher, observer));
    }

    @Override
    public void describeStack(DescribeStackRequest message, StreamObserver<StackSpecMessage> observer) {
        Replies.respond(observer, () -> StackDescriptions.reply(publisher.state(), message));
    }

    @Override
    public void describeRevision(DescribeRevisionRequest message, StreamObserver<StackSpecMessage> observer) {
        Replies.respond(observer, () -> StackDescriptions.reply(publisher.state(), message));
    }

    @Override
    public void awaitRevision(AwaitRevisionRequest message, StreamObserver<AwaitRevisionReply> observer) {
        Replies.respond(observer, () -> newerRevision(message));
    }

    @Override
    public void listStacks(ListStacksRequest message, StreamObserver<ListStacksReply> observer) {
        Replies.respond(
                observer,
                () -> message.getRememberedDeploys()
                        ? Listings.rememberedDeploys(
                                publisher.state(), Principal.current().grant())
                        : listings().stacks());
    }

    @Override
    public void listServices(ListServicesRequest message, StreamObserver<ListServicesReply> observer) {
        Replies.respond(observer, () -> listings().services(message));
    }

    @Override
    public void listTasks(ListTasksRequest message, StreamObserver<ListTasksReply> observer) {
        Replies.respond(observer, () -> listings().tasks(message, publisher.state()));
    }

    @Override
    public void listNodes(ListNodesRequest message, StreamObserver<ListNodesReply> observer) {
        if (message.getManagersOnly()) {
            Replies.respond(observer, () -> new Listings(publisher.state()).managers());
            return;
        }
        Replies.respond(
                observer,
                () -> new Listings(publisher.state())
                        .nodes(
                                Forwarding.originalRecipient().orElse(self).value(),
                                leader.node().map(NodeId::value).orElse(""),
                                managers.unreachable(publisher.state())));
    }

    @Override
    public void updateNode(UpdateNodeRequest message, StreamObserver<UpdateNodeReply> observer) {
        Replies.respond(observer, () -> cluster.update(message));
    }

    @Override
    public void removeNode(RemoveNodeRequest message, StreamObserver<RemoveNodeReply> observer) {
        Replies.respond(observer, () -> cluster.remove(message));
    }

    @Override
    public void describeCluster(DescribeClusterRequest message, StreamObserver<ClusterMessage> observer) {
        Replies.respond(observer, cluster::describe);
    }

    @Override
    public void updateCluster(UpdateClusterRequest message, StreamObserver<UpdateClusterReply> observer) {
        Replies.respond(observer, () -> cluster.update(message));
    }

    @Override
    public void joinToken(JoinTokenRequest message, StreamObserver<JoinTokenReply> observer) {
        Replies.respond(observer, () -> cluster.joinToken(message));
    }

    @Override
    public void unlockKey(UnlockKeyRequest message, StreamObserver<UnlockKeyReply> observer) {
        Replies.respond(observer, () -> cluster.unlockKey(message));
    }

    @Override
    public void rotateRoot(RotateRootRequest message, StreamObserver<RotateRootReply> observer) {
        Replies.respond(observer, () -> cluster.rotateRoot(message));
    }

    @Override
    public void diagnose(DiagnoseRequest message, StreamObserver<DiagnoseReply> observer) {
        Replies.respond(observer, () -> {
            if (message.getApplyUnlockKey()) {
                unlockKeys.applyLocally();
            }
            return diagnosis.diagnose(message.getDepth(), loop);
        });
    }

    @Override
    public void issueClientCertificate(
            IssueClientCertificateRequest message, StreamObserver<IssueClientCertificateReply> observer) {
        Replies.respond(observer, () -> clients.issue(message));
    }

    @Override
    public void issueScopedClientCertificate(
            IssueClientCertificateRequest message, StreamObserver<IssueClientCertificateReply> observer) {
        issueClientCertificate(message, observer);
    }

    @Override
    public void updateClientCertificates(
            UpdateClientCertificatesRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> clients.update(message));
    }

    @Override
    public void listClientCertificates(
            ListClientCertificatesRequest message, StreamObserver<ListClientCertificatesReply> observer) {
        Replies.respond(observer, clients::list);
    }

    @Override
    public void revokeClientCertificates(RemoveContentsRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> clients.revoke(message));
    }

    @Override
    public void createNetwork(CreateNetworkRequest message, StreamObserver<CreateNetworkReply> observer) {
        Replies.respond(observer, () -> networks.create(message));
    }

    @Override
    public void listNetworks(ListNetworksRequest message, StreamObserver<ListNetworksReply> observer) {
        Replies.respond(observer, () -> networks.list(message));
    }

    @Override
    public void removeNetworks(RemoveContentsRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> networks.remove(message));
    }

    @Override
    public void createSecret(CreateContentRequest message, StreamObserver<CreateContentReply> observer) {
        Replies.respond(observer, () -> contents.create(message, ObjectKind.SECRET));
    }

    @Override
    public void createConfig(CreateContentRequest message, StreamObserver<CreateContentReply> observer) {
        Replies.respond(observer, () -> contents.create(message, ObjectKind.CONFIG));
    }

    @Override
    public void labelSecret(LabelContentRequest message, StreamObserver<LabelContentReply> observer) {
        Replies.respond(observer, () -> contents.label(message, ObjectKind.SECRET));
    }

    @Override
    public void labelConfig(LabelContentRequest message, StreamObserver<LabelContentReply> observer) {
        Replies.respond(observer, () -> contents.label(message, ObjectKind.CONFIG));
    }

    @Override
    public void listSecrets(ListContentsRequest message, StreamObserver<ListContentsReply> observer) {
        Replies.respond(observer, () -> ContentListings.secrets(visibleState(), message.getNamesOrIdsList()));
    }

    @Override
    public void listConfigs(ListContentsRequest message, StreamObserver<ListContentsReply> observer) {
        Replies.respond(observer, () -> ContentListings.configs(visibleState(), message.getNamesOrIdsList()));
    }

    @Override
    public void removeSecrets(RemoveContentsRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> contents.remove(message, ObjectKind.SECRET));
    }

    @Override
    public void removeConfigs(RemoveContentsRequest message, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> contents.remove(message, ObjectKind.CONFIG));
    }

    @Override
    public void logs(LogsRequest message, StreamObserver<LogLine> observer) {
        var outbox = new Outbox<>((ServerCallStreamObserver<LogLine>) observer);
        var principal = Principal.current();
        Thread.ofVirtual().name("logs").start(() -> logs.serve(message, principal, outbox));
    }

    @Override
    public void backup(BackupRequest message, StreamObserver<BackupPart> observer) {
        BackupCall.start(
                publisher.state(), Forwarding.originalRecipient().orElse(self), message.getPassphrase(), observer);
    }

    private Listings listings() {
        return Listings.of(visibleState(), publisher.quarantines());
    }

    private ClusterState visibleState() {
        return Principal.current().visibleState(publisher.state());
    }

    /** Long poll for a newer revision, so that a client refreshes its display only when the cluster has changed. */
    private AwaitRevisionReply newerRevision(AwaitRevisionRequest message) throws InterruptedException {
        var newest = publisher.awaitAfter(new Revision(message.getKnown()), PollIntervals.LONG_POLL);
        return AwaitRevisionReply.newBuilder()
                .setRevision(newest.state().revision().value())
                .build();
    }
}
