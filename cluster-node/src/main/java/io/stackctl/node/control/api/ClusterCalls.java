package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.leader.ReachableManagers;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.ClusterRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.control.request.UnlockKeys;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.node.trust.ExternalAuthority;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.RootRotationStart;
import io.stackctl.node.trust.TrustException;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ClusterMessage;
import io.stackctl.wire.proto.ExternalAuthorityMessage;
import io.stackctl.wire.proto.JoinTokenReply;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.NodeRoleMessage;
import io.stackctl.wire.proto.RemoveNodeReply;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RotateRootReply;
import io.stackctl.wire.proto.RotateRootRequest;
import io.stackctl.wire.proto.UnlockKeyReply;
import io.stackctl.wire.proto.UnlockKeyRequest;
import io.stackctl.wire.proto.UpdateClusterReply;
import io.stackctl.wire.proto.UpdateClusterRequest;
import io.stackctl.wire.proto.UpdateNodeReply;
import io.stackctl.wire.proto.UpdateNodeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Handles client requests about nodes and the cluster itself. */
final class ClusterCalls {
    private final NodeId self;
    private final Publisher publisher;
    private final ControlLoop loop;
    private final Certificates certificates;
    private final ClientCertificateCalls clients;
    private final ReachableManagers managers;
    private final DemotionCheck demotions;
    private final UnlockKeyRollout unlockKeys;

    ClusterCalls(
            NodeId self,
            Publisher publisher,
            ControlLoop loop,
            Certificates certificates,
            ClientCertificateCalls clients,
            ReachableManagers managers,
            DemotionCheck demotions,
            UnlockKeyRollout unlockKeys) {
        this.unlockKeys = unlockKeys;
        this.demotions = demotions;
        this.clients = clients;
        this.managers = managers;
        this.certificates = certificates;
        this.self = self;
        this.publisher = publisher;
        this.loop = loop;
    }

    UpdateNodeReply update(UpdateNodeRequest message) throws StatusException, DecodeException, InterruptedException {
        var availability = message.getAvailability() == NodeAvailabilityMessage.NODE_AVAILABILITY_UNSPECIFIED
                ? Optional.<Node.Availability>empty()
                : Optional.of(NodeCodec.fromMessage(message.getAvailability()));
        var role = message.getRole() == NodeRoleMessage.NODE_ROLE_UNSPECIFIED
                ? Optional.<Node.Role>empty()
                : Optional.of(NodeCodec.fromMessage(message.getRole()));
        if (role.equals(Optional.of(Node.Role.WORKER)) && !message.getForce()) {
            var demoted = Lookup.nodes(publisher.state(), message.getNode()).only();
            if (demoted.isPresent()) {
                demotions.check(demoted.get().id());
            }
        }
        var result = Replies.await(loop.submit(new NodeRequests.Update(
                new RequestId(message.getRequestId()),
                message.getNode(),
                availability,
                role,
                Pairs.fromMessages(message.getAddLabelsList()),
                message.getRemoveLabelsList(),
                message.getForce(),
                reachableManagers(message))));
        var reply = UpdateNodeReply.newBuilder().setChanged(result.changed());
        Lookup.nodes(publisher.state(), result.id())
                .only()
                .map(NodeCodec::toMessage)
                .ifPresent(reply::setNode);
        return reply.build();
    }

    /** Returns the reachable managers. For a demotion, polls until they form a quorum without the demoted node. */
    private SortedSet<NodeId> reachableManagers(UpdateNodeRequest message) throws InterruptedException {
        var state = publisher.state();
        var node = Lookup.nodes(state, message.getNode()).only();
        return managers.poll(
                state,
                reachable -> message.getRole() != NodeRoleMessage.NODE_ROLE_WORKER
                        || node.isEmpty()
                        || NodeRequests.hasQuorumWithout(state, node.get(), reachable));
    }

    RemoveNodeReply remove(RemoveNodeRequest message) throws StatusException, InterruptedException {
        var id = Replies.await(loop.submit(
                new NodeRequests.Remove(new RequestId(message.getRequestId()), message.getNode(), message.getForce())));
        return RemoveNodeReply.newBuilder().setId(id).build();
    }

    ClusterMessage describe() throws StatusException {
        return ClusterDescription.of(publisher.state());
    }

    UpdateClusterReply update(UpdateClusterRequest message) throws StatusException, InterruptedException {
        Optional<List<String>> externalCas = message.hasExternals()
                ? Optional.of(validatedExternalCaUrls(
                        message.getExternals().getExternalsList(),
                        Certificates.trust(publisher.state()).issuingRoot()))
                : Optional.empty();
        var id = new RequestId(message.getRequestId());
        var before = publisher.state();
        // A retry means that the response with the unlock key was lost, so send the key again.
        boolean revealsKey = UnlockKeys.of(before).isEmpty()
                || (message.getAutolock() && before.requests().get(id).isPresent());
        var revision = Replies.await(loop.submit(new ClusterRequests.Update(
                id,
                message.hasTaskHistory() ? Optional.of(message.getTaskHistory()) : Optional.empty(),
                message.hasNodeDownAfterMillis()
                        ? Optional.of(Duration.ofMillis(message.getNodeDownAfterMillis()))
                        : Optional.empty(),
                message.hasCertificateLifeSeconds()
                        ? Optional.of(Duration.ofSeconds(message.getCertificateLifeSeconds()))
                        : Optional.empty(),
                message.hasAutolock() ? Optional.of(message.getAutolock()) : Optional.empty(),
                externalCas,
                UnlockKey.create(),
                message.hasDataPathPort() ? Optional.of(message.getDataPathPort()) : Optional.empty(),
                range(message.getDataPathRange()),
                message.hasWireguardPort() ? Optional.of(message.getWireguardPort()) : Optional.empty(),
                message.hasVolumeFailover() ? Optional.of(message.getVolumeFailover()) : Optional.empty(),
                message.hasLogRotation() ? Optional.of(message.getLogRotation()) : Optional.empty(),
                message.hasImageCleanup() ? Optional.of(message.getImageCleanup()) : Optional.empty())));
        if (message.hasAutolock()) {
            unlockKeys.applyEverywhere();
        }
        var reply = UpdateClusterReply.newBuilder().setRevision(revision.value());
        if (revealsKey) {
            UnlockKeys.of(publisher.state()).map(UnlockKey::text).ifPresent(reply::setUnlockKey);
        }
        return reply.build();
    }

    private static Optional<Subnet> range(String text) throws StatusException {
        var range = Subnet.parse(text);
        if (range.isEmpty() && !text.isEmpty()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("invalid range " + text + ": use CIDR notation, such as 198.19.0.0/16")
                    .asException();
        }
        return range;
    }

    /**
     * Validates the external CAs and returns their URLs.
     *
     * @param root the root certificate that they sign for
     */
    private static List<String> validatedExternalCaUrls(List<ExternalAuthorityMessage> externalCas, String root)
            throws StatusException {
        try {
            for (var external : externalCas) {
                ExternalAuthority.check(external.getUrl());
                ExternalAuthority.check(external.getUrl(), external.getRoot(), root);
            }
            return externalCas.stream().map(ExternalAuthorityMessage::getUrl).toList();
        } catch (TrustException refused) {
            throw invalid(refused);
        }
    }

    private static StatusException invalid(TrustException refused) {
        return Status.INVALID_ARGUMENT.withDescription(refused.getMessage()).asException();
    }

    UnlockKeyReply unlockKey(UnlockKeyRequest message) throws StatusException, InterruptedException {
        if (message.getRotate()) {
            Replies.await(loop.submit(
                    new ClusterRequests.RotateUnlockKey(new RequestId(message.getRequestId()), UnlockKey.create())));
            unlockKeys.applyEverywhere();
        }
        return UnlockKeyReply.newBuilder()
                .setUnlockKey(
                        UnlockKeys.of(publisher.state()).map(UnlockKey::text).orElse(""))
                .build();
    }

    RotateRootReply rotateRoot(RotateRootRequest message) throws StatusException, InterruptedException {
        var id = new RequestId(message.getRequestId());
        var previousResult = publisher.state().requests().get(id);
        if (previousResult.isPresent()) {
            var trust = Certificates.trust(publisher.state());
            // A retry means that the client never received its certificate. A new certificate for the same client is
            // equivalent.
            return rotationReply(previousResult.get().revision(), trust, issueClientCertificate(trust, message));
        }
        var before = Certificates.trust(publisher.state());
        var target = new RootRotationStart.RotationTarget(
                message.getRoot(),
                message.getRootKey(),
                validatedExternalCaUrls(message.getExternalsList(), message.getRoot()));
        try {
            var rotatingTrust = certificates.prepareRotation(before).begin(target);
            var client = issueClientCertificate(rotatingTrust, message);
            var revision = Replies.await(loop.submit(new ClusterRequests.RotateRoot(
                    id,
                    before,
                    rotatingTrust,
                    message.hasCertificateLifeSeconds()
                            ? Optional.of(Duration.ofSeconds(message.getCertificateLifeSeconds()))
                            : Optional.empty(),
                    client.map(Certificates.IssuedClientCertificate::client))));
            return rotationReply(revision, rotatingTrust, client);
        } catch (TrustException refused) {
            throw invalid(refused);
        }
    }

    /** Issues a certificate under the new root for a caller whose certificate was issued under the old root. */
    private Optional<Certificates.IssuedClientCertificate> issueClientCertificate(
            Trust rotatingTrust, RotateRootRequest message) throws StatusException {
        return message.hasClient()
                ? Optional.of(clients.issueCertificate(rotatingTrust, message.getRequestId(), message.getClient()))
                : Optional.empty();
    }

    private static RotateRootReply rotationReply(
            Revision revision, Trust rotatingTrust, Optional<Certificates.IssuedClientCertificate> client) {
        var reply = RotateRootReply.newBuilder().setRevision(revision.value()).setRoot(rotatingTrust.issuingRoot());
        client.map(ClientCertificateCalls::reply).ifPresent(reply::setClient);
        return reply.build();
    }

    JoinTokenReply joinToken(JoinTokenRequest message) throws StatusException, DecodeException, InterruptedException {
        var role = NodeCodec.fromMessage(message.getRole());
        if (message.getRotate()) {
            Replies.await(loop.submit(new ClusterRequests.RotateToken(
                    new RequestId(message.getRequestId()), role, JoinToken.newSecret())));
        }
        var state = publisher.state();
        var reply = JoinTokenReply.newBuilder()
                .setToken(JoinToken.of(Certificates.trust(state), role).text());
        state.nodes().get(self).map(node -> node.status().address()).ifPresent(reply::setAddress);
        return reply.build();
    }
}
