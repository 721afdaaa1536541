package io.stackctl.wire;

import io.stackctl.cluster.BackupLines;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.ClusterSettingsMessage;
import io.stackctl.wire.proto.RemovedNodeMessage;

/** Converts cluster settings to and from messages. */
public final class SettingsCodec {
    private SettingsCodec() {}

    public static ClusterSettingsMessage toMessage(ClusterSettings settings) {
        var message = ClusterSettingsMessage.newBuilder()
                .setFormat(settings.format())
                .setWaitsForVolumes(settings.waitsForVolumes())
                .setRotatesLogs(settings.rotatesLogs())
                .setCleansImages(settings.cleansImages())
                .setTaskHistory(settings.taskHistory())
                .setPoolPrefix(settings.poolPrefix())
                .setNodeDownAfter(Scalars.toMessage(settings.nodeDownAfter()));
        settings.id().ifPresent(id -> message.setId(id.value()));
        settings.addressPools().forEach(pool -> message.addAddressPools(Scalars.toMessage(pool)));
        settings.lastSubnet().map(Scalars::toMessage).ifPresent(message::setLastSubnet);
        settings.contentKey().map(Scalars::toMessage).ifPresent(message::setContentKey);
        settings.removedNodes()
                .forEach((node, until) -> message.addRemovedNodes(
                        RemovedNodeMessage.newBuilder().setNode(node.value()).setUntil(Scalars.toMessage(until))));
        if (settings.dataPathPort() != ClusterSettings.DATA_PATH_PORT) {
            message.setDataPathPort(settings.dataPathPort());
        }
        if (!settings.dataPathRange().equals(ClusterSettings.DATA_PATH_RANGE)) {
            message.setDataPathRange(Scalars.toMessage(settings.dataPathRange()));
        }
        for (var fork : settings.backupLines().forks()) {
            message.addBackupForksBuilder()
                    .setLine(Scalars.toMessage(fork.line()))
                    .setInheritsUntil(Scalars.toMessage(fork.inheritsUntil()));
        }
        for (var deletion : settings.backupLines().deletions()) {
            message.addVolumeDeletionsBuilder()
                    .setVolume(deletion.volume())
                    .setCopy(deletion.copy())
                    .setRevision(deletion.revision());
        }
        return message.setWireguardPort(settings.chosenWireguardPort()).build();
    }

    public static ClusterSettings fromMessage(ClusterSettingsMessage message) throws DecodeException {
        return Decoding.decode(message, SettingsCodec::read);
    }

    static ClusterSettings read(ClusterSettingsMessage message) throws DecodeException {
        return new ClusterSettings(
                Decoding.when(message.hasId(), message.getId(), ClusterId::new),
                message.getFormat(),
                message.getTaskHistory(),
                Decoding.each(message.getAddressPoolsList(), Scalars::fromMessage),
                message.getPoolPrefix(),
                Decoding.when(message.hasLastSubnet(), message.getLastSubnet(), Scalars::fromMessage),
                Scalars.fromMessage(message.getNodeDownAfter()),
                Decoding.when(message.hasContentKey(), message.getContentKey(), Scalars::fromMessage),
                Decoding.toMap(
                        message.getRemovedNodesList(),
                        row -> new NodeId(row.getNode()),
                        row -> Scalars.fromMessage(row.getUntil())),
                message.getDataPathPort() == 0 ? ClusterSettings.DATA_PATH_PORT : message.getDataPathPort(),
                message.hasDataPathRange()
                        ? Scalars.fromMessage(message.getDataPathRange())
                        : ClusterSettings.DATA_PATH_RANGE,
                message.getWireguardPort(),
                message.getWaitsForVolumes(),
                message.getRotatesLogs(),
                message.getCleansImages(),
                backupLines(message));
    }

    private static BackupLines backupLines(ClusterSettingsMessage message) throws DecodeException {
        return new BackupLines(
                Decoding.each(
                        message.getBackupForksList(),
                        fork -> new BackupLines.Fork(
                                Scalars.fromMessage(fork.getLine()), Scalars.fromMessage(fork.getInheritsUntil()))),
                Decoding.each(
                        message.getVolumeDeletionsList(),
                        row -> new BackupLines.Deletion(row.getVolume(), row.getCopy(), row.getRevision())));
    }
}
