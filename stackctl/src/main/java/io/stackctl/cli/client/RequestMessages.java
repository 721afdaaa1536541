package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Trust;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.wire.InputCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DurationMessage;
import io.stackctl.wire.proto.ExternalAuthorityMessage;
import io.stackctl.wire.proto.LogOptions;
import io.stackctl.wire.proto.LogsRequest;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;

/** Converts requests to the protobuf messages that managers accept. */
final class RequestMessages {
    private static final long ALL_LINES = -1;

    /**
     * The cluster gives up on an unhealthy task this many seconds before the client's timeout, so that the client sees
     * the failure.
     */
    private static final long TIMEOUT_MARGIN_SECONDS = 2;

    private RequestMessages() {}

    static DeployRequest deploy(String requestId, CommandId command, Requests.Deploy deploy) {
        var request = DeployRequest.newBuilder()
                .setRequestId(requestId)
                .setCommandId(command.value())
                .setStack(SpecCodec.toMessage(deploy.stack()))
                .setPrune(deploy.prune())
                .addAllGitRemotes(deploy.source().checkout().remotes())
                .addAllKnownCommits(deploy.source().checkout().knownCommits())
                .setClientHost(deploy.source().host())
                .setProjectDirectory(deploy.source().directory())
                .addAllAccept(deploy.settings().accepted())
                .addAllSkippedServices(deploy.settings().skippedServices())
                .addAllStartServices(deploy.settings().start())
                .addAllStatedRollbackOrders(deploy.settings().statedRollbackOrders())
                .setResolveImage(resolveImage(deploy.resolveImage()))
                .setAllowPending(deploy.allowPending())
                .setAuthor(deploy.author())
                .setMessage(deploy.message())
                .setPlanId(deploy.settings().plan())
                .setOnFailure(StackCodec.toMessage(deploy.settings().onFailure()))
                .setKeep(deploy.settings().revisionsToKeep())
                .setInheritsPorts(deploy.settings().inheritsPorts())
                .setStrictImages(deploy.settings().strictImages())
                .setRenewAnonymousVolumes(deploy.settings().renewAnonymousVolumes())
                .setForceRecreate(deploy.settings().forceRecreate())
                .addAllRegistryAuth(Pairs.toMessages(deploy.registryAuth()));
        deploy.settings()
                .canary()
                .ifPresent(canary -> request.setCanary(canary.amount()).setCanaryPercent(canary.percent()));
        deploy.secrets().forEach((name, content) -> request.addSecretContents(named(name, content)));
        deploy.configs().forEach((name, content) -> request.addConfigContents(named(name, content)));
        deploy.gitRevision().ifPresent(request::setGitRevision);
        if (deploy.stack().services().stream().anyMatch(ProjectLifecycle::applies)) {
            deploy.settings()
                    .timeout()
                    .map(limit -> Math.max(1, limit.toSeconds() - TIMEOUT_MARGIN_SECONDS))
                    .ifPresent(seconds ->
                            request.setTimeout(DurationMessage.newBuilder().setSeconds(seconds)));
        }
        if (!deploy.settings().inputs().equals(ReportedInputs.NONE)) {
            request.setInputs(InputCodec.toMessage(deploy.settings().inputs()));
        }

        return request.build();
    }

    static CreateServiceRequest create(String requestId, Requests.Service service) {
        return CreateServiceRequest.newBuilder()
                .setRequestId(requestId)
                .setSpec(SpecCodec.toMessage(service.spec()))
                .setOptions(options(service))
                .build();
    }

    static UpdateServiceRequest update(String requestId, Service basedOn, Requests.Service service) {
        return UpdateServiceRequest.newBuilder()
                .setRequestId(requestId)
                .setServiceId(basedOn.id().value())
                .setVersion(basedOn.version().value())
                .setSpec(SpecCodec.toMessage(service.spec()))
                .setOptions(options(service))
                .build();
    }

    private static ServiceOptionsMessage options(Requests.Service service) {
        return ServiceOptionsMessage.newBuilder()
                .setResolveImage(service.resolveImage())
                .setAllowPending(service.allowPending())
                .addAllRegistryAuth(Pairs.toMessages(service.registryAuth()))
                .setStart(service.start())
                .addAllAccept(service.consent().tokens())
                .setAuthor(service.consent().author())
                .build();
    }

    private static ResolveImageMessage resolveImage(Requests.ResolveImage policy) {
        return switch (policy) {
            case ALWAYS -> ResolveImageMessage.RESOLVE_IMAGE_ALWAYS;
            case CHANGED -> ResolveImageMessage.RESOLVE_IMAGE_CHANGED;
            case NEVER -> ResolveImageMessage.RESOLVE_IMAGE_NEVER;
        };
    }

    static CreateContentRequest content(String requestId, Requests.Content content) {
        return CreateContentRequest.newBuilder()
                .setRequestId(requestId)
                .setName(content.name())
                .addAllLabels(Pairs.toMessages(content.labels()))
                .setContent(bytes(content.content()))
                .setTemplateDriver(content.templateDriver())
                .build();
    }

    static LogsRequest logs(Requests.Logs logs) {
        var options = LogOptions.newBuilder()
                .setFollow(logs.follow())
                .setSince(logs.since().map(Nanos::of).orElse(0L))
                .setUntil(logs.until().map(Nanos::of).orElse(0L))
                .setTail(logs.tail().orElse(ALL_LINES))
                .setStdout(true)
                .setStderr(true);
        return LogsRequest.newBuilder()
                .setStack(logs.stack())
                .addAllTargets(logs.targets())
                .setOptions(options)
                .build();
    }

    static List<ExternalAuthorityMessage> externals(List<Trust.External> externals) {
        return externals.stream().map(TrustCodec::toMessage).toList();
    }

    private static NamedContentMessage named(String name, Bytes content) {
        return NamedContentMessage.newBuilder()
                .setName(name)
                .setContent(bytes(content))
                .build();
    }

    private static ByteString bytes(Bytes content) {
        return ByteString.copyFrom(content.toArray());
    }
}
