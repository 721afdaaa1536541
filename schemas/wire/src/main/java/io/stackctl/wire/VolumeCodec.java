package io.stackctl.wire;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.wire.proto.LocalVolumeMessage;
import io.stackctl.wire.proto.VolumeClaimMessage;
import io.stackctl.wire.proto.VolumeCopyMessage;
import io.stackctl.wire.proto.VolumeCopyStateMessage;
import io.stackctl.wire.proto.VolumeTransferMessage;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Converts volume locations to and from messages. */
public final class VolumeCodec {
    private VolumeCodec() {}

    public static LocalVolumeMessage toMessage(LocalVolume volume) {
        var message = LocalVolumeMessage.newBuilder().setName(volume.name());
        volume.copies()
                .forEach((node, copy) -> message.addCopies(VolumeCopyMessage.newBuilder()
                        .setNode(node.value())
                        .setState(toMessage(copy))
                        .setUnwritten(volume.unwritten().contains(node))));
        volume.claims()
                .forEach((claim, node) -> message.addClaims(VolumeClaimMessage.newBuilder()
                        .setService(claim.service())
                        .setSlot(claim.slot())
                        .setNode(node.value())));
        volume.transfer().map(VolumeCodec::toMessage).ifPresent(message::setTransfer);
        volume.owner().ifPresent(message::setOwner);
        volume.restores().forEach(restore -> message.addRestores(BackupCodec.toMessage(restore)));
        volume.standby().map(StandbyStateCodec::toMessage).ifPresent(message::setStandby);
        return message.build();
    }

    private static VolumeCopyStateMessage toMessage(LocalVolume.Copy copy) {
        return switch (copy) {
            case CURRENT -> VolumeCopyStateMessage.VOLUME_COPY_STATE_CURRENT;
            case RETIRED -> VolumeCopyStateMessage.VOLUME_COPY_STATE_RETIRED;
            case INCOMPLETE -> VolumeCopyStateMessage.VOLUME_COPY_STATE_INCOMPLETE;
        };
    }

    private static VolumeTransferMessage toMessage(LocalVolume.Transfer transfer) {
        var message = VolumeTransferMessage.newBuilder()
                .setId(transfer.id())
                .setTo(transfer.to().value())
                .setUntil(Scalars.toMessage(transfer.until()));
        transfer.from().ifPresent(node -> message.setFrom(node.value()));
        return message.build();
    }

    static LocalVolume read(LocalVolumeMessage message) throws DecodeException {
        Table<LocalVolume.Claim, NodeId> claims = Table.empty();
        for (var claim : message.getClaimsList()) {
            claims = claims.with(
                    new LocalVolume.Claim(claim.getService(), claim.getSlot()), new NodeId(claim.getNode()));
        }
        return new LocalVolume(
                message.getName(),
                Decoding.toMap(
                        message.getCopiesList(), copy -> new NodeId(copy.getNode()), copy -> read(copy.getState())),
                claims,
                Decoding.when(message.hasTransfer(), message.getTransfer(), VolumeCodec::read),
                Decoding.when(message.hasOwner(), message.getOwner(), owner -> owner),
                Decoding.each(message.getRestoresList(), BackupCodec::restore),
                Decoding.when(message.hasStandby(), message.getStandby(), StandbyStateCodec::read),
                message.getCopiesList().stream()
                        .filter(VolumeCopyMessage::getUnwritten)
                        .map(copy -> new NodeId(copy.getNode()))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static LocalVolume.Copy read(VolumeCopyStateMessage state) throws DecodeException {
        return switch (state) {
            case VOLUME_COPY_STATE_CURRENT -> LocalVolume.Copy.CURRENT;
            case VOLUME_COPY_STATE_RETIRED -> LocalVolume.Copy.RETIRED;
            case VOLUME_COPY_STATE_INCOMPLETE -> LocalVolume.Copy.INCOMPLETE;
            case VOLUME_COPY_STATE_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("a volume copy in an unknown state");
        };
    }

    private static LocalVolume.Transfer read(VolumeTransferMessage message) throws DecodeException {
        return new LocalVolume.Transfer(
                message.getId(),
                Decoding.when(message.hasFrom(), message.getFrom(), NodeId::new),
                new NodeId(message.getTo()),
                Scalars.fromMessage(message.getUntil()));
    }
}
