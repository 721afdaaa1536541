package io.stackctl.wire;

import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.wire.proto.SealedLoginMessage;
import io.stackctl.wire.proto.SealedRegistryMessage;
import io.stackctl.wire.proto.ServiceLoginsMessage;
import io.stackctl.wire.proto.StoredConfigMessage;
import io.stackctl.wire.proto.StoredSecretMessage;

/** Converts stored secrets, configs and registry credentials to and from messages. */
public final class ContentCodec {
    private ContentCodec() {}

    public static StoredSecretMessage toMessage(StoredSecret secret) {
        var message = StoredSecretMessage.newBuilder()
                .setId(secret.id().value())
                .setName(secret.name())
                .setVersion(secret.version().value())
                .addAllLabels(Pairs.toMessages(secret.labels()))
                .setSealed(Scalars.toMessage(secret.sealed()))
                .setCreatedAt(Scalars.toMessage(secret.createdAt()));
        secret.stack().ifPresent(stack -> message.setStack(stack.value()));
        return message.build();
    }

    static StoredSecret read(StoredSecretMessage message) throws DecodeException {
        return new StoredSecret(
                new SecretId(message.getId()),
                Decoding.when(message.hasStack(), message.getStack(), StackId::new),
                message.getName(),
                new ContentVersion(message.getVersion()),
                Pairs.fromMessages(message.getLabelsList()),
                Scalars.fromMessage(message.getSealed()),
                Scalars.fromMessage(message.getCreatedAt()));
    }

    public static StoredConfigMessage toMessage(StoredConfig config) {
        var message = StoredConfigMessage.newBuilder()
                .setId(config.id().value())
                .setName(config.name())
                .setVersion(config.version().value())
                .addAllLabels(Pairs.toMessages(config.labels()))
                .setContent(Scalars.toMessage(config.content()))
                .setCreatedAt(Scalars.toMessage(config.createdAt()));
        config.stack().ifPresent(stack -> message.setStack(stack.value()));
        return message.build();
    }

    static StoredConfig read(StoredConfigMessage message) throws DecodeException {
        return new StoredConfig(
                new ConfigId(message.getId()),
                Decoding.when(message.hasStack(), message.getStack(), StackId::new),
                message.getName(),
                new ContentVersion(message.getVersion()),
                Pairs.fromMessages(message.getLabelsList()),
                Scalars.fromMessage(message.getContent()),
                Scalars.fromMessage(message.getCreatedAt()));
    }

    public static ServiceLoginsMessage toMessage(ServiceLogins logins) {
        var message =
                ServiceLoginsMessage.newBuilder().setService(logins.service().value());
        logins.registries()
                .forEach((registry, login) -> message.addRegistries(SealedRegistryMessage.newBuilder()
                        .setRegistry(registry)
                        .setLogin(SealedLoginMessage.newBuilder()
                                .setVersion(login.version().value())
                                .setSealed(Scalars.toMessage(login.sealed())))));
        return message.build();
    }

    static ServiceLogins read(ServiceLoginsMessage message) throws DecodeException {
        return new ServiceLogins(
                new ServiceId(message.getService()),
                Decoding.toMap(
                        message.getRegistriesList(),
                        SealedRegistryMessage::getRegistry,
                        row -> new SealedLogin(
                                new ContentVersion(row.getLogin().getVersion()),
                                Scalars.fromMessage(row.getLogin().getSealed()))));
    }
}
