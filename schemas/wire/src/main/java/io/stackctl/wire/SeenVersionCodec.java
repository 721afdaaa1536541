package io.stackctl.wire;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackId;
import io.stackctl.release.SeenVersion;
import io.stackctl.wire.proto.SeenServiceMessage;
import io.stackctl.wire.proto.SeenStackMessage;
import io.stackctl.wire.proto.SeenVersionsMessage;
import java.util.ArrayList;
import java.util.List;

/** Converts the versions that a person saw to and from a message. */
public final class SeenVersionCodec {
    private SeenVersionCodec() {}

    public static SeenVersionsMessage toMessage(List<SeenVersion> versions) {
        var message = SeenVersionsMessage.newBuilder();
        for (SeenVersion version : versions) {
            switch (version) {
                case SeenVersion.OfStack stack ->
                    message.addStacks(SeenStackMessage.newBuilder()
                            .setName(stack.name())
                            .setId(stack.id().value())
                            .setRevision(stack.revision()));
                case SeenVersion.OfService service ->
                    message.addServices(SeenServiceMessage.newBuilder()
                            .setName(service.name())
                            .setId(service.id().value())
                            .setVersion(service.version().value())
                            .setStopped(service.stopped()));
            }
        }
        return message.build();
    }

    /** Returns the stacks before the services. */
    public static List<SeenVersion> fromMessage(SeenVersionsMessage message) throws DecodeException {
        var versions = new ArrayList<SeenVersion>();
        try {
            for (SeenStackMessage stack : message.getStacksList()) {
                versions.add(new SeenVersion.OfStack(stack.getName(), new StackId(stack.getId()), stack.getRevision()));
            }
            for (SeenServiceMessage service : message.getServicesList()) {
                versions.add(new SeenVersion.OfService(
                        service.getName(),
                        new ServiceId(service.getId()),
                        new SpecVersion(service.getVersion()),
                        service.getStopped()));
            }
        } catch (IllegalArgumentException invalid) {
            throw new DecodeException("invalid version of a stack or service: " + invalid.getMessage());
        }
        return List.copyOf(versions);
    }
}
