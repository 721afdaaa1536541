package io.stackctl.wire;

import io.stackctl.cluster.DeployRecord;
import io.stackctl.view.RememberedDeploys;
import io.stackctl.wire.proto.AllowanceKindMessage;
import io.stackctl.wire.proto.DeployRecordMessage;
import io.stackctl.wire.proto.DeploySourceMessage;
import io.stackctl.wire.proto.RememberedDeploysMessage;

/** Converts the records of how stacks are deployed to and from messages. */
public final class DeployRecordCodec {
    private static final EnumTable<DeployRecord.Allowance.Kind, AllowanceKindMessage> KIND =
            EnumTable.of(DeployRecord.Allowance.Kind.class, AllowanceKindMessage.class, "ALLOWANCE_KIND_");

    private DeployRecordCodec() {}

    static DeployRecordMessage toMessage(DeployRecord record) {
        var message = DeployRecordMessage.newBuilder().setStack(record.stack()).setAt(Scalars.toMessage(record.at()));
        record.sources().forEach(source -> message.addSources(toMessage(source)));
        record.allowances()
                .forEach(allowance -> message.addAllowancesBuilder()
                        .setKind(KIND.toMessage(allowance.kind()))
                        .setSubject(allowance.subject()));
        record.removed()
                .ifPresent(removed -> message.getRemovedBuilder()
                        .addAllInputs(InputCodec.toMessages(removed.inputs()))
                        .addAllRepositories(removed.repositories().stream()
                                .map(StackCodec::toMessage)
                                .toList()));
        return message.build();
    }

    static DeployRecord read(DeployRecordMessage message) throws DecodeException {
        return new DeployRecord(
                message.getStack(),
                Decoding.each(message.getSourcesList(), DeployRecordCodec::read),
                Decoding.each(
                        message.getAllowancesList(),
                        allowance -> new DeployRecord.Allowance(
                                KIND.fromMessage(allowance.getKind()), allowance.getSubject())),
                Decoding.when(
                        message.hasRemoved(),
                        message.getRemoved(),
                        removed -> new DeployRecord.Removed(
                                InputCodec.read(removed.getInputsList()),
                                Decoding.each(removed.getRepositoriesList(), StackCodec::read))),
                Scalars.fromMessage(message.getAt()));
    }

    static DeploySourceMessage toMessage(DeployRecord.Source source) {
        var message = DeploySourceMessage.newBuilder()
                .setProject(source.project())
                .setNamedAfterDirectory(source.namedAfterDirectory())
                .addAllComposeFiles(source.composeFiles())
                .addAllEnvFiles(source.envFiles())
                .addAllRemotes(source.remotes())
                .addAllServices(source.services());
        source.directory().ifPresent(message::setDirectory);
        return message.build();
    }

    static DeployRecord.Source read(DeploySourceMessage message) {
        return new DeployRecord.Source(
                message.getProject(),
                message.getComposeFilesList(),
                message.getEnvFilesList(),
                Decoding.when(message.hasDirectory(), message.getDirectory()),
                message.getNamedAfterDirectory(),
                message.getRemotesList(),
                message.getServicesList());
    }

    public static RememberedDeploysMessage toMessage(RememberedDeploys remembered) {
        return RememberedDeploysMessage.newBuilder()
                .setStack(remembered.stack())
                .addAllSources(remembered.sources().stream()
                        .map(DeployRecordCodec::toMessage)
                        .toList())
                .addAllVolumes(remembered.volumes())
                .addAllCommits(remembered.commits())
                .build();
    }

    public static RememberedDeploys fromMessage(RememberedDeploysMessage message) {
        return new RememberedDeploys(
                message.getStack(),
                message.getSourcesList().stream().map(DeployRecordCodec::read).toList(),
                message.getVolumesList(),
                message.getCommitsList());
    }
}
