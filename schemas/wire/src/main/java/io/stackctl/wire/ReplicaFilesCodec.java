package io.stackctl.wire;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.wire.proto.ReplicaFilesMessage;

/** Converts the records of where replicas have files to and from messages. */
final class ReplicaFilesCodec {
    private ReplicaFilesCodec() {}

    static ReplicaFilesMessage toMessage(ReplicaFiles files) {
        var message = ReplicaFilesMessage.newBuilder()
                .setService(files.service())
                .setSlot(files.slot())
                .setAt(Scalars.toMessage(files.at()));
        files.locations()
                .forEach(location -> message.addLocationsBuilder()
                        .setNode(location.node().value())
                        .setStorage(location.storage())
                        .setTarget(location.target())
                        .setLeftBehind(location.leftBehind()));
        return message.build();
    }

    static ReplicaFiles read(ReplicaFilesMessage message) throws DecodeException {
        return new ReplicaFiles(
                message.getService(),
                message.getSlot(),
                Decoding.each(
                        message.getLocationsList(),
                        location -> new ReplicaFiles.Location(
                                new NodeId(location.getNode()),
                                location.getStorage(),
                                location.getTarget(),
                                location.getLeftBehind())),
                Scalars.fromMessage(message.getAt()));
    }
}
