package io.stackctl.node.control.access;

import static io.stackctl.cluster.Grant.Role.ADMIN;
import static io.stackctl.cluster.Grant.Role.DEPLOY;
import static io.stackctl.cluster.Grant.Role.VIEW;

import io.grpc.MethodDescriptor;
import io.stackctl.cluster.Grant.Role;
import io.stackctl.wire.proto.AttachMessage;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeRevisionRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.LabelContentRequest;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStackLocksRequest;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.NoteRefusedDeployRequest;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.RebalanceRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveImageRequest;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.StackSpecMessage;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.UpdateServiceRequest;
import io.stackctl.wire.proto.UploadBlobPart;
import io.stackctl.wire.proto.VolumesGrpc;
import io.stackctl.wire.proto.WatchStackRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;

/** Requests for every client call, with the lowest role that may send each. The caller's stacks are not all stacks. */
final class CallExamples {
    private final TwoStacks cluster;
    private final String stack;
    private final String object;

    /** {@code namesStack} is whether the request refers to the stack for which the examples were built. */
    record Example<Q, R>(MethodDescriptor<Q, R> method, Role role, Q request, boolean namesStack) {}

    private CallExamples(TwoStacks cluster, String stack) {
        this.cluster = cluster;
        this.stack = stack;
        this.object = stack + "_x";
    }

    static List<Example<?, ?>> of(TwoStacks cluster, String stack) {
        var examples = new CallExamples(cluster, stack);
        return Stream.of(
                        examples.reads(),
                        examples.stackWrites(),
                        examples.objectWrites(),
                        examples.exec(),
                        examples.images(),
                        examples.backups(),
                        examples.administration())
                .flatMap(List::stream)
                .toList();
    }

    private List<Example<?, ?>> reads() {
        return List.of(
                empty(DaemonGrpc.getStatusMethod(), VIEW),
                empty(ControlGrpc.getDescribeClusterMethod(), VIEW),
                empty(ControlGrpc.getAwaitRevisionMethod(), VIEW),
                empty(ControlGrpc.getListNodesMethod(), VIEW),
                empty(ControlGrpc.getListStacksMethod(), VIEW),
                named(
                        ControlGrpc.getListStackLocksMethod(),
                        VIEW,
                        ListStackLocksRequest.newBuilder().setStack(stack).build()),
                empty(ControlGrpc.getListNetworksMethod(), VIEW),
                empty(ControlGrpc.getListSecretsMethod(), VIEW),
                empty(ControlGrpc.getListConfigsMethod(), VIEW),
                empty(ControlGrpc.getListServicesMethod(), VIEW),
                empty(ControlGrpc.getListTasksMethod(), VIEW),
                empty(ControlGrpc.getLogsMethod(), VIEW),
                empty(VolumesGrpc.getListVolumesMethod(), VIEW),
                empty(EventsGrpc.getWatchMethod(), VIEW),
                named(
                        ControlGrpc.getListServicesMethod(),
                        VIEW,
                        ListServicesRequest.newBuilder().setStack(stack).build()),
                named(
                        ControlGrpc.getListTasksMethod(),
                        VIEW,
                        ListTasksRequest.newBuilder().setStack(stack).build()),
                named(
                        ControlGrpc.getLogsMethod(),
                        VIEW,
                        LogsRequest.newBuilder().setStack(stack).build()),
                named(
                        ControlGrpc.getDescribeStackMethod(),
                        VIEW,
                        DescribeStackRequest.newBuilder().setName(stack).build()),
                named(
                        ControlGrpc.getDescribeRevisionMethod(),
                        VIEW,
                        DescribeRevisionRequest.newBuilder().setName(stack).build()),
                named(
                        ControlGrpc.getWatchStackMethod(),
                        VIEW,
                        WatchStackRequest.newBuilder().setName(stack).build()),
                named(
                        ControlGrpc.getWatchStackMethod(),
                        VIEW,
                        WatchStackRequest.newBuilder()
                                .setName("shop")
                                .setServiceId(cluster.serviceId(stack))
                                .build()),
                named(ControlGrpc.getPlanStackMethod(), VIEW, deploy()));
    }

    private List<Example<?, ?>> objectWrites() {
        return List.of(
                named(ControlGrpc.getCreateServiceMethod(), DEPLOY, TwoStacks.service(stack)),
                named(
                        ControlGrpc.getCreateServiceMethod(),
                        DEPLOY,
                        TwoStacks.service("shop").toBuilder()
                                .setPartOfStack(stack)
                                .build()),
                named(
                        ControlGrpc.getUpdateServiceMethod(),
                        DEPLOY,
                        UpdateServiceRequest.newBuilder()
                                .setServiceId(cluster.serviceId(stack))
                                .build()),
                named(
                        ControlGrpc.getRollbackServiceMethod(),
                        DEPLOY,
                        RollbackServiceRequest.newBuilder().setNameOrId(object).build()),
                named(ControlGrpc.getCreateNetworkMethod(), DEPLOY, TwoStacks.network(stack)),
                named(ControlGrpc.getCreateSecretMethod(), DEPLOY, TwoStacks.content(stack)),
                named(
                        ControlGrpc.getLabelSecretMethod(),
                        DEPLOY,
                        LabelContentRequest.newBuilder().setId(object).build()),
                named(ControlGrpc.getCreateConfigMethod(), DEPLOY, TwoStacks.content(stack)),
                named(
                        ControlGrpc.getLabelConfigMethod(),
                        DEPLOY,
                        LabelContentRequest.newBuilder().setId(object).build()),
                named(
                        ControlGrpc.getRemoveServicesMethod(),
                        DEPLOY,
                        RemoveContentsRequest.newBuilder().addNamesOrIds(object).build()),
                named(
                        ControlGrpc.getRemoveNetworksMethod(),
                        DEPLOY,
                        RemoveContentsRequest.newBuilder().addNamesOrIds(object).build()),
                named(
                        ControlGrpc.getRemoveSecretsMethod(),
                        DEPLOY,
                        RemoveContentsRequest.newBuilder().addNamesOrIds(object).build()),
                named(
                        ControlGrpc.getRemoveConfigsMethod(),
                        DEPLOY,
                        RemoveContentsRequest.newBuilder().addNamesOrIds(object).build()),
                empty(ControlGrpc.getCreateServiceMethod(), ADMIN),
                empty(ControlGrpc.getCreateNetworkMethod(), ADMIN),
                empty(ControlGrpc.getCreateSecretMethod(), ADMIN),
                empty(ControlGrpc.getCreateConfigMethod(), ADMIN));
    }

    private List<Example<?, ?>> images() {
        var upload = UploadBlobPart.newBuilder();
        upload.getStartBuilder().setStack(stack);
        return List.of(
                empty(ImagesGrpc.getListImagesMethod(), VIEW),
                named(
                        ImagesGrpc.getFindBlobsMethod(),
                        DEPLOY,
                        FindBlobsRequest.newBuilder().setStack(stack).build()),
                named(ImagesGrpc.getUploadBlobMethod(), DEPLOY, upload.build()),
                named(
                        ImagesGrpc.getCommitImageMethod(),
                        DEPLOY,
                        CommitImageRequest.newBuilder().setStack(stack).build()),
                named(
                        ImagesGrpc.getRemoveImageMethod(),
                        DEPLOY,
                        RemoveImageRequest.newBuilder().setStack(stack).build()),
                empty(ImagesGrpc.getCommitImageMethod(), ADMIN),
                empty(ImagesGrpc.getRemoveImageMethod(), ADMIN));
    }

    private List<Example<?, ?>> administration() {
        return List.of(
                empty(ControlGrpc.getUpdateNodeMethod(), ADMIN),
                empty(ControlGrpc.getRemoveNodeMethod(), ADMIN),
                empty(ControlGrpc.getUpdateClusterMethod(), ADMIN),
                empty(ControlGrpc.getJoinTokenMethod(), ADMIN),
                empty(ControlGrpc.getUnlockKeyMethod(), ADMIN),
                empty(ControlGrpc.getRotateRootMethod(), ADMIN),
                empty(ControlGrpc.getDiagnoseMethod(), ADMIN),
                empty(ControlGrpc.getBackupMethod(), ADMIN),
                empty(ControlGrpc.getIssueClientCertificateMethod(), ADMIN),
                empty(ControlGrpc.getIssueScopedClientCertificateMethod(), ADMIN),
                empty(ControlGrpc.getUpdateClientCertificatesMethod(), ADMIN),
                empty(ControlGrpc.getListClientCertificatesMethod(), ADMIN),
                empty(ControlGrpc.getRevokeClientCertificatesMethod(), ADMIN),
                empty(TrustRulesGrpc.getAddTrustRuleMethod(), ADMIN),
                empty(TrustRulesGrpc.getListTrustRulesMethod(), ADMIN),
                empty(TrustRulesGrpc.getRemoveTrustRulesMethod(), ADMIN),
                empty(WebhooksGrpc.getAddWebhookMethod(), ADMIN),
                empty(WebhooksGrpc.getListProblemsMethod(), VIEW),
                empty(WebhooksGrpc.getListWebhooksMethod(), ADMIN),
                empty(WebhooksGrpc.getRemoveWebhooksMethod(), ADMIN),
                empty(WebhooksGrpc.getTestWebhookMethod(), ADMIN),
                empty(NodeProbesGrpc.getProbeNodesMethod(), ADMIN),
                empty(NodeProbesGrpc.getProbeHostsMethod(), ADMIN),
                empty(VolumesGrpc.getRemoveVolumeMethod(), DEPLOY),
                empty(VolumesGrpc.getForgetVolumeMethod(), ADMIN),
                empty(VolumesGrpc.getExportVolumeMethod(), ADMIN),
                empty(VolumesGrpc.getImportVolumeMethod(), ADMIN),
                empty(VolumesGrpc.getMoveVolumeMethod(), ADMIN),
                empty(VolumesGrpc.getPromoteVolumeMethod(), ADMIN),
                empty(DaemonGrpc.getInitClusterMethod(), ADMIN),
                empty(DaemonGrpc.getJoinClusterMethod(), ADMIN),
                empty(DaemonGrpc.getLeaveClusterMethod(), ADMIN),
                empty(DaemonGrpc.getRestoreClusterMethod(), ADMIN),
                empty(DaemonGrpc.getRecoverClusterMethod(), ADMIN),
                empty(DaemonGrpc.getUnlockClusterMethod(), ADMIN),
                empty(DaemonGrpc.getMoveNodeMethod(), ADMIN));
    }

    private List<Example<?, ?>> backups() {
        return List.of(
                empty(BackupsGrpc.getDescribeBackupsMethod(), VIEW),
                empty(BackupsGrpc.getListBackupsMethod(), VIEW),
                empty(BackupsGrpc.getCreateBackupMethod(), DEPLOY),
                empty(BackupsGrpc.getVerifyBackupMethod(), DEPLOY),
                empty(BackupsGrpc.getRestoreBackupMethod(), DEPLOY),
                empty(BackupsGrpc.getCancelRestoreMethod(), DEPLOY),
                empty(BackupsGrpc.getExportDumpMethod(), DEPLOY),
                empty(BackupsGrpc.getAddBackupRepositoryMethod(), ADMIN),
                empty(BackupsGrpc.getUpdateBackupRepositoryMethod(), ADMIN),
                empty(BackupsGrpc.getRemoveBackupRepositoryMethod(), ADMIN),
                empty(BackupsGrpc.getPruneBackupsMethod(), ADMIN));
    }

    private List<Example<?, ?>> stackWrites() {
        return List.of(
                named(ControlGrpc.getDeployMethod(), DEPLOY, deploy()),
                named(ControlGrpc.getDeployCanaryMethod(), DEPLOY, deploy()),
                named(
                        ControlGrpc.getRollbackStackMethod(),
                        DEPLOY,
                        RollbackStackRequest.newBuilder().setName(stack).build()),
                named(
                        ControlGrpc.getRemoveStacksMethod(),
                        DEPLOY,
                        RemoveStacksRequest.newBuilder()
                                .addNames("shop")
                                .addNames(stack)
                                .build()),
                named(
                        ControlGrpc.getNoteRefusedDeployMethod(),
                        DEPLOY,
                        NoteRefusedDeployRequest.newBuilder().setStack(stack).build()),
                named(
                        ControlGrpc.getLockStacksMethod(),
                        DEPLOY,
                        LockStacksRequest.newBuilder()
                                .addStacks("shop")
                                .addStacks(stack)
                                .build()),
                named(
                        OperationsGrpc.getOperateMethod(),
                        DEPLOY,
                        OperateRequest.newBuilder().addNames(stack).build()),
                named(
                        OperationsGrpc.getRebalanceMethod(),
                        DEPLOY,
                        RebalanceRequest.newBuilder().addNames(stack).build()),
                named(
                        OperationsGrpc.getOperateMethod(),
                        DEPLOY,
                        OperateRequest.newBuilder().addNames(object).build()),
                named(
                        OperationsGrpc.getRebalanceMethod(),
                        DEPLOY,
                        RebalanceRequest.newBuilder().addNames(object).build()),
                empty(OperationsGrpc.getRebalanceMethod(), ADMIN));
    }

    private List<Example<?, ?>> exec() {
        return List.of(
                named(CommandsGrpc.getExecMethod(), DEPLOY, start(task().addCommand("sh"))),
                named(CommandsGrpc.getExecMethod(), DEPLOY, start(task().setTake("/"))),
                named(CommandsGrpc.getExecMethod(), DEPLOY, start(task().setPut("/"))),
                named(CommandsGrpc.getExecMethod(), DEPLOY, start(task().setStatPath("/"))),
                named(
                        CommandsGrpc.getExecMethod(),
                        DEPLOY,
                        start(task().setAttach(AttachMessage.getDefaultInstance()))),
                named(CommandsGrpc.getExecMethod(), ADMIN, start(task().setPrivileged(true))),
                new Example<>(
                        CommandsGrpc.getExecMethod(),
                        VIEW,
                        start(ExecStart.newBuilder().setWatch("manager1")),
                        false));
    }

    private static <Q, R> Example<Q, R> named(MethodDescriptor<Q, R> method, Role role, Q request) {
        return new Example<>(method, role, request, true);
    }

    private static <Q, R> Example<Q, R> empty(MethodDescriptor<Q, R> method, Role role) {
        return new Example<>(method, role, method.parseRequest(new ByteArrayInputStream(new byte[0])), false);
    }

    private DeployRequest deploy() {
        return DeployRequest.newBuilder()
                .setStack(StackSpecMessage.newBuilder().setName(stack))
                .build();
    }

    private ExecStart.Builder task() {
        return ExecStart.newBuilder().setTaskId(cluster.taskId(stack));
    }

    private static ExecInput start(ExecStart.Builder start) {
        return ExecInput.newBuilder().setStart(start).build();
    }
}
