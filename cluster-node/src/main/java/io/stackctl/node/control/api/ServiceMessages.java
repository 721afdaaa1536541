package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.registry.RequestCredentials;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;

/** Decodes requests for individual services and builds their responses. */
final class ServiceMessages {
    private ServiceMessages() {}

    /**
     * A decoded request.
     *
     * @param unchecked the images that could not be checked, reported to the user whatever the outcome of the request
     */
    record Decoded<T>(T request, UncheckedImages unchecked) {}

    static Decoded<ServiceRequests.Create> read(CreateServiceRequest message, ClusterState state, ImageDigests digests)
            throws DecodeException {
        var registryCredentials = RequestCredentials.of(
                state, Pairs.fromMessages(message.getOptions().getRegistryAuthList()));
        var resolved =
                resolve(decode(message.getSpec(), state), message.getOptions(), state, digests, registryCredentials);
        var request = new ServiceRequests.Create(
                new RequestId(message.getRequestId()),
                resolved.spec(),
                !message.getPartOfStack().isEmpty(),
                message.getOptions().getAllowPending(),
                registryCredentials.encryptedCredentials(List.of(resolved.spec())),
                consent(message.getOptions()));
        return new Decoded<>(request, resolved.unchecked());
    }

    static Decoded<ServiceRequests.Update> read(UpdateServiceRequest message, ClusterState state, ImageDigests digests)
            throws DecodeException {
        var sentCredentials = RequestCredentials.of(
                state, Pairs.fromMessages(message.getOptions().getRegistryAuthList()));
        var spec = decode(message.getSpec(), state);
        var registryCredentials = digests.verify(sentCredentials, List.of(spec), state);
        var resolved = resolve(spec, message.getOptions(), state, digests, registryCredentials);
        var unchecked = resolved.unchecked();
        var recorded = unchecked.describe(unchecked.withRecordedDigest(List.of(resolved.spec()), state));
        if (recorded.isPresent() && !state.requests().contains(new RequestId(message.getRequestId()))) {
            throw new DecodeException(
                    "nothing was changed: " + recorded.get() + ". To keep the image that runs now, omit --image");
        }
        var request = new ServiceRequests.Update(
                new RequestId(message.getRequestId()),
                new ServiceId(message.getServiceId()),
                new SpecVersion(message.getVersion()),
                resolved.spec(),
                message.getOptions().getStart(),
                message.getOptions().getRecordUnchanged(),
                !message.getPartOfStack().isEmpty(),
                message.getOptions().getAllowPending(),
                registryCredentials.encryptedCredentials(List.of(resolved.spec())),
                consent(message.getOptions()));
        return new Decoded<>(request, resolved.unchecked().withWarnings(registryCredentials.warnings()));
    }

    private static Consent consent(ServiceOptionsMessage options) {
        return new Consent(options.getAcceptList(), options.getAuthor());
    }

    static ServiceRequests.Rollback read(RollbackServiceRequest message) {
        return new ServiceRequests.Rollback(
                new RequestId(message.getRequestId()),
                message.getNameOrId(),
                message.getKeepSecrets(),
                new Consent(message.getAcceptList(), message.getAuthor()));
    }

    private static ServiceSpec decode(ServiceSpecMessage message, ClusterState state) throws DecodeException {
        var requested = SpecCodec.fromMessage(message);
        RequestLimits.check(List.of(requested), state);
        // Drop the requested image platforms: the manager determines them from the image, which may have changed.
        return requested.withPlacement(requested.placement().withImagePlatforms(List.of()));
    }

    private static ImageDigests.Resolved<ServiceSpec> resolve(
            ServiceSpec spec,
            ServiceOptionsMessage options,
            ClusterState state,
            ImageDigests digests,
            RequestCredentials registryCredentials) {
        // An update that keeps the image does not switch to a stored image of the same name, unless the client asks to
        // resolve the image.
        boolean sameImage = Lookup.serviceByName(state, spec.name())
                .map(state::spec)
                .filter(live -> live.container().image().equals(spec.container().image()))
                .isPresent();
        var stored = sameImage && !options.getResolveImage()
                ? Optional.<ServiceSpec>empty()
                : ImageCatalog.resolve(state, spec);
        if (stored.isPresent()) {
            return new ImageDigests.Resolved<>(stored.get(), UncheckedImages.NONE);
        }
        return options.getResolveImage()
                ? digests.resolve(spec, state, registryCredentials)
                : new ImageDigests.Resolved<>(spec, UncheckedImages.NONE);
    }

    /**
     * Builds the response to a service request.
     *
     * @param current the current service, used when the request is a retry of a completed request
     */
    static ServiceReply reply(ServiceRequests.Result result, Optional<Service> current, UncheckedImages unchecked) {
        var reply = ServiceReply.newBuilder()
                .setRevision(result.revision().value())
                .setChanged(result.changed())
                .addAllWarnings(unchecked.messages())
                .addAllWarnings(result.warnings())
                .addAllUnchecked(unchecked.services());
        result.service()
                .or(() -> current)
                .ifPresent(service -> reply.setId(service.id().value())
                        .setName(service.name())
                        .setVersion(service.version().value()));
        result.steps().forEach(step -> reply.addSteps(PlanCodec.toMessage(step)));
        return reply.build();
    }

    /** Builds the response to a removal. Services share this format with secrets and configs. */
    static RemoveContentsReply reply(List<ContentRequests.Removal> removals) {
        var reply = RemoveContentsReply.newBuilder();
        for (var removal : removals) {
            var result = RemovedContentMessage.newBuilder().setNameOrId(removal.nameOrId());
            removal.error().ifPresent(result::setError);
            reply.addResults(result);
        }
        return reply.build();
    }
}
