package io.stackctl.node.control.access;

import static io.stackctl.node.control.access.CallRule.admin;
import static io.stackctl.node.control.access.CallRule.deploy;
import static io.stackctl.node.control.access.CallRule.view;
import static io.stackctl.node.control.access.NamedStacks.optionalStack;
import static io.stackctl.node.control.access.NamedStacks.stackFromLabels;
import static io.stackctl.node.control.access.NamedStacks.stackOfService;
import static io.stackctl.node.control.access.NamedStacks.stackOfTask;
import static io.stackctl.node.control.access.NamedStacks.stacksOfConfigs;
import static io.stackctl.node.control.access.NamedStacks.stacksOfNetworks;
import static io.stackctl.node.control.access.NamedStacks.stacksOfSecrets;
import static io.stackctl.node.control.access.NamedStacks.stacksOfServices;
import static io.stackctl.node.control.access.NamedStacks.stacksOrServices;

import io.grpc.MethodDescriptor;
import io.stackctl.cluster.Grant;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.VolumesGrpc;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule for each client call. A call that is missing here is refused, even for an admin. */
final class CallRules {
    private static final Map<String, CallRule<?>> RULES = Stream.of(
                    reads(), stackWrites(), objectWrites(), images(), backups(), administration())
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(rule -> rule.method().getFullMethodName(), rule -> rule));

    private CallRules() {}

    @SuppressWarnings("unchecked") // A method's name determines its request type.
    static <Q> Optional<CallRule<Q>> of(MethodDescriptor<Q, ?> method) {
        return Optional.ofNullable((CallRule<Q>) RULES.get(method.getFullMethodName()));
    }

    /**
     * Whether a permitted call is logged. Diagnose calls are not logged: a waiting CLI and the other managers make them
     * automatically, and their results contain no key or user data. This depends only on the method, not on anything
     * that a client sends, so a client cannot hide a call.
     */
    static boolean isAudited(CallRule<?> rule) {
        return rule.method().equals(VolumesGrpc.getRemoveVolumeMethod())
                || (rule.minRole() == Grant.Role.ADMIN && !rule.method().equals(ControlGrpc.getDiagnoseMethod()));
    }

    private static List<CallRule<?>> reads() {
        return List.of(
                view(DaemonGrpc.getStatusMethod()),
                view(ControlGrpc.getDescribeClusterMethod()),
                view(ControlGrpc.getAwaitRevisionMethod()),
                view(ControlGrpc.getListNodesMethod()),
                view(ControlGrpc.getListStacksMethod()),
                view(ControlGrpc.getListStackLocksMethod(), (request, _) -> Stream.of(request.getStack())),
                view(ControlGrpc.getListNetworksMethod()),
                view(ControlGrpc.getListSecretsMethod()),
                view(ControlGrpc.getListConfigsMethod()),
                view(VolumesGrpc.getListVolumesMethod()),
                view(WebhooksGrpc.getListProblemsMethod()),
                view(EventsGrpc.getWatchMethod()),
                view(ControlGrpc.getListServicesMethod(), (request, _) -> optionalStack(request.getStack())),
                view(ControlGrpc.getListTasksMethod(), (request, _) -> optionalStack(request.getStack())),
                view(ControlGrpc.getLogsMethod(), (request, _) -> optionalStack(request.getStack())),
                view(ControlGrpc.getDescribeStackMethod(), (request, _) -> Stream.of(request.getName())),
                view(ControlGrpc.getDescribeRevisionMethod(), (request, _) -> Stream.of(request.getName())),
                view(
                        ControlGrpc.getPlanStackMethod(),
                        (request, _) -> Stream.of(request.getStack().getName())),
                view(
                        ControlGrpc.getWatchStackMethod(),
                        (request, state) -> request.getServiceId().isEmpty()
                                ? Stream.of(request.getName())
                                : stackOfService(state, request.getServiceId())),
                new CallRule<>(
                        CommandsGrpc.getExecMethod(),
                        Grant.Role.VIEW,
                        CallRules::execRole,
                        (input, state) -> input.hasStart()
                                ? stackOfTask(state, input.getStart().getTaskId())
                                : Stream.empty()));
    }

    /**
     * Returns the role that an Exec message needs. The view role suffices for {@code top}, which uses the same call but
     * only reads resource usage.
     */
    private static Grant.Role execRole(ExecInput input) {
        var start = input.getStart();
        if (start.getPrivileged()) {
            return Grant.Role.ADMIN;
        }
        return start.hasWatch() || input.hasEnd() ? Grant.Role.VIEW : Grant.Role.DEPLOY;
    }

    private static List<CallRule<?>> stackWrites() {
        return List.of(
                deploy(
                        ControlGrpc.getDeployMethod(),
                        (request, _) -> Stream.of(request.getStack().getName())),
                deploy(
                        ControlGrpc.getDeployCanaryMethod(),
                        (request, _) -> Stream.of(request.getStack().getName())),
                deploy(ControlGrpc.getRollbackStackMethod(), (request, _) -> Stream.of(request.getName())),
                deploy(ControlGrpc.getNoteRefusedDeployMethod(), (request, _) -> Stream.of(request.getStack())),
                deploy(ControlGrpc.getRemoveStacksMethod(), (request, _) -> request.getNamesList().stream()),
                deploy(ControlGrpc.getLockStacksMethod(), (request, _) -> request.getStacksList().stream()),
                deploy(
                        OperationsGrpc.getOperateMethod(),
                        (request, state) -> stacksOrServices(state, request.getNamesList())),
                // Without names, a rebalance applies to every service, so it needs a grant whose stack pattern covers
                // everything, including the empty stack name.
                deploy(
                        OperationsGrpc.getRebalanceMethod(),
                        (request, state) -> request.getNamesCount() == 0
                                ? Stream.of("")
                                : stacksOrServices(state, request.getNamesList())));
    }

    private static List<CallRule<?>> objectWrites() {
        return List.of(
                deploy(
                        ControlGrpc.getCreateServiceMethod(),
                        (request, _) -> Stream.concat(
                                stackFromLabels(request.getSpec().getLabelsList()),
                                optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getUpdateServiceMethod(),
                        (request, state) -> Stream.concat(
                                stacksOfServices(state, List.of(request.getServiceId())),
                                optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getRollbackServiceMethod(),
                        (request, state) -> stacksOfServices(state, List.of(request.getNameOrId()))),
                deploy(
                        ControlGrpc.getRemoveServicesMethod(),
                        (request, state) -> Stream.concat(
                                stacksOfServices(state, request.getNamesOrIdsList()),
                                optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getCreateNetworkMethod(),
                        (request, _) -> Stream.concat(
                                stackFromLabels(request.getSpec().getLabelsList()),
                                optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getRemoveNetworksMethod(),
                        (request, state) -> stacksOfNetworks(state, request.getNamesOrIdsList())),
                deploy(
                        ControlGrpc.getCreateSecretMethod(),
                        (request, _) -> Stream.concat(
                                stackFromLabels(request.getLabelsList()), optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getLabelSecretMethod(),
                        (request, state) -> stacksOfSecrets(state, List.of(request.getId()))),
                deploy(
                        ControlGrpc.getRemoveSecretsMethod(),
                        (request, state) -> stacksOfSecrets(state, request.getNamesOrIdsList())),
                deploy(
                        ControlGrpc.getCreateConfigMethod(),
                        (request, _) -> Stream.concat(
                                stackFromLabels(request.getLabelsList()), optionalStack(request.getPartOfStack()))),
                deploy(
                        ControlGrpc.getLabelConfigMethod(),
                        (request, state) -> stacksOfConfigs(state, List.of(request.getId()))),
                deploy(
                        ControlGrpc.getRemoveConfigsMethod(),
                        (request, state) -> stacksOfConfigs(state, request.getNamesOrIdsList())));
    }

    private static List<CallRule<?>> images() {
        return List.of(
                view(ImagesGrpc.getListImagesMethod()),
                deploy(ImagesGrpc.getFindBlobsMethod(), (request, _) -> Stream.of(request.getStack())),
                deploy(
                        ImagesGrpc.getUploadBlobMethod(),
                        (part, _) -> part.hasStart() ? Stream.of(part.getStart().getStack()) : Stream.empty()),
                imageWrite(ImagesGrpc.getCommitImageMethod(), request -> request.getStack()),
                imageWrite(ImagesGrpc.getRemoveImageMethod(), request -> request.getStack()));
    }

    /**
     * Writing an image without a stack needs the admin role, because it changes what the image name refers to in every
     * stack.
     */
    private static <Q> CallRule<Q> imageWrite(MethodDescriptor<Q, ?> method, Function<Q, String> stack) {
        return new CallRule<>(
                method,
                Grant.Role.DEPLOY,
                request -> stack.apply(request).isEmpty() ? Grant.Role.ADMIN : Grant.Role.DEPLOY,
                (request, _) -> Stream.of(stack.apply(request)));
    }

    /**
     * These rules name no stacks: only the backup repository records which stacks a backup belongs to, so the handlers
     * check the caller's access to them.
     */
    private static List<CallRule<?>> backups() {
        return List.of(
                view(BackupsGrpc.getDescribeBackupsMethod()),
                view(BackupsGrpc.getListBackupsMethod()),
                deploy(BackupsGrpc.getCreateBackupMethod(), (_, _) -> Stream.empty()),
                deploy(BackupsGrpc.getVerifyBackupMethod(), (_, _) -> Stream.empty()),
                deploy(BackupsGrpc.getRestoreBackupMethod(), (_, _) -> Stream.empty()),
                deploy(BackupsGrpc.getCancelRestoreMethod(), (_, _) -> Stream.empty()),
                deploy(BackupsGrpc.getExportDumpMethod(), (_, _) -> Stream.empty()),
                admin(BackupsGrpc.getAddBackupRepositoryMethod()),
                admin(BackupsGrpc.getUpdateBackupRepositoryMethod()),
                admin(BackupsGrpc.getRemoveBackupRepositoryMethod()),
                admin(BackupsGrpc.getPruneBackupsMethod()));
    }

    private static List<CallRule<?>> administration() {
        return List.of(
                admin(ControlGrpc.getUpdateNodeMethod()),
                admin(ControlGrpc.getRemoveNodeMethod()),
                admin(ControlGrpc.getUpdateClusterMethod()),
                admin(ControlGrpc.getJoinTokenMethod()),
                admin(ControlGrpc.getUnlockKeyMethod()),
                admin(ControlGrpc.getRotateRootMethod()),
                admin(ControlGrpc.getDiagnoseMethod()),
                admin(ControlGrpc.getBackupMethod()),
                admin(ControlGrpc.getIssueClientCertificateMethod()),
                admin(ControlGrpc.getIssueScopedClientCertificateMethod()),
                admin(ControlGrpc.getUpdateClientCertificatesMethod()),
                admin(ControlGrpc.getListClientCertificatesMethod()),
                admin(ControlGrpc.getRevokeClientCertificatesMethod()),
                admin(TrustRulesGrpc.getAddTrustRuleMethod()),
                admin(TrustRulesGrpc.getListTrustRulesMethod()),
                admin(TrustRulesGrpc.getRemoveTrustRulesMethod()),
                admin(WebhooksGrpc.getAddWebhookMethod()),
                admin(WebhooksGrpc.getListWebhooksMethod()),
                admin(WebhooksGrpc.getRemoveWebhooksMethod()),
                admin(WebhooksGrpc.getTestWebhookMethod()),
                admin(NodeProbesGrpc.getProbeNodesMethod()),
                admin(NodeProbesGrpc.getProbeHostsMethod()),
                // Only the nodes know the stack of some volumes, so the handler checks the caller's permission.
                deploy(VolumesGrpc.getRemoveVolumeMethod(), (_, _) -> Stream.empty()),
                admin(VolumesGrpc.getForgetVolumeMethod()),
                admin(VolumesGrpc.getExportVolumeMethod()),
                admin(VolumesGrpc.getImportVolumeMethod()),
                admin(VolumesGrpc.getMoveVolumeMethod()),
                admin(VolumesGrpc.getPromoteVolumeMethod()),
                admin(DaemonGrpc.getInitClusterMethod()),
                admin(DaemonGrpc.getJoinClusterMethod()),
                admin(DaemonGrpc.getLeaveClusterMethod()),
                admin(DaemonGrpc.getRestoreClusterMethod()),
                admin(DaemonGrpc.getRecoverClusterMethod()),
                admin(DaemonGrpc.getUnlockClusterMethod()),
                admin(DaemonGrpc.getMoveNodeMethod()));
    }
}
