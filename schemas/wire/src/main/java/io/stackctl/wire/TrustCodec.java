package io.stackctl.wire;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.wire.proto.ClientCertificateMessage;
import io.stackctl.wire.proto.ClientRoleMessage;
import io.stackctl.wire.proto.ExternalAuthorityMessage;
import io.stackctl.wire.proto.GrantMessage;
import io.stackctl.wire.proto.RotationMessage;
import io.stackctl.wire.proto.TrustMessage;

/** Converts the cluster's root certificate and join token secrets to and from their Raft log messages. */
public final class TrustCodec {
    private static final EnumTable<Grant.Role, ClientRoleMessage> ROLES =
            EnumTable.of(Grant.Role.class, ClientRoleMessage.class, "CLIENT_ROLE_");

    private TrustCodec() {}

    static TrustMessage toMessage(Trust trust) {
        var message = TrustMessage.newBuilder()
                .setRoot(trust.root())
                .setCertificateLife(Scalars.toMessage(trust.certificateLife()))
                .setWorkerSecret(Scalars.toMessage(trust.workerSecret()))
                .setManagerSecret(Scalars.toMessage(trust.managerSecret()));
        trust.rootKey().map(Scalars::toMessage).ifPresent(message::setRootKey);
        trust.rotation().map(TrustCodec::toMessage).ifPresent(message::setRotation);
        trust.externals().forEach(external -> message.addExternals(toMessage(external)));
        trust.unlockKey().map(Scalars::toMessage).ifPresent(message::setUnlockKey);
        trust.clients().forEach(client -> message.addClients(toMessage(client)));
        FederationCodec.write(trust.federation(), message);
        return message.build();
    }

    public static ExternalAuthorityMessage toMessage(Trust.External external) {
        return ExternalAuthorityMessage.newBuilder()
                .setUrl(external.url())
                .setRoot(external.root())
                .build();
    }

    public static Trust.External fromMessage(ExternalAuthorityMessage message) {
        return new Trust.External(message.getUrl(), message.getRoot());
    }

    public static ClientCertificateMessage toMessage(Trust.Client client) {
        var message = ClientCertificateMessage.newBuilder()
                .setId(client.id().value())
                .setName(client.name())
                .setIssuedAt(Scalars.toMessage(client.issuedAt()))
                .setExpires(Scalars.toMessage(client.expires()))
                .setRoot(client.root());
        if (!client.grant().equals(Grant.ADMIN)) {
            message.setGrant(toMessage(client.grant()));
        }
        return message.build();
    }

    public static GrantMessage toMessage(Grant grant) {
        return GrantMessage.newBuilder()
                .setRole(ROLES.toMessage(grant.role()))
                .addAllStacks(grant.stacks())
                .addAllAllowances(grant.allowances())
                .build();
    }

    public static Grant grant(GrantMessage message) throws DecodeException {
        return new Grant(ROLES.fromMessage(message.getRole()), message.getStacksList(), message.getAllowancesList());
    }

    public static Trust.Client client(ClientCertificateMessage message) throws DecodeException {
        return new Trust.Client(
                new ClientId(message.getId()),
                message.getName(),
                Scalars.fromMessage(message.getIssuedAt()),
                Scalars.fromMessage(message.getExpires()),
                message.getRoot(),
                message.hasGrant() ? grant(message.getGrant()) : Grant.ADMIN);
    }

    private static RotationMessage toMessage(Trust.Rotation rotation) {
        var message = RotationMessage.newBuilder()
                .setRoot(rotation.root())
                .setCrossSigned(rotation.crossSigned())
                .setStartedAt(Scalars.toMessage(rotation.startedAt()));
        rotation.renewed().forEach(node -> message.addRenewed(node.value()));
        rotation.rootKey().map(Scalars::toMessage).ifPresent(message::setRootKey);
        return message.build();
    }

    static Trust read(TrustMessage message) throws DecodeException {
        return new Trust(
                message.getRoot(),
                Decoding.when(message.hasRootKey(), message.getRootKey(), Scalars::fromMessage),
                Scalars.fromMessage(message.getCertificateLife()),
                Scalars.fromMessage(message.getWorkerSecret()),
                Scalars.fromMessage(message.getManagerSecret()),
                Decoding.when(message.hasRotation(), message.getRotation(), TrustCodec::rotation),
                Decoding.each(message.getExternalsList(), TrustCodec::fromMessage),
                Decoding.when(message.hasUnlockKey(), message.getUnlockKey(), Scalars::fromMessage),
                Decoding.each(message.getClientsList(), TrustCodec::client),
                FederationCodec.read(message));
    }

    private static Trust.Rotation rotation(RotationMessage message) throws DecodeException {
        return new Trust.Rotation(
                message.getRoot(),
                Decoding.when(message.hasRootKey(), message.getRootKey(), Scalars::fromMessage),
                message.getCrossSigned(),
                Scalars.fromMessage(message.getStartedAt()),
                Decoding.each(message.getRenewedList(), NodeId::new));
    }
}
