package io.stackctl.wire;

import io.stackctl.plan.Hazard;
import io.stackctl.wire.proto.HazardMessage;
import java.util.List;
import java.util.stream.Stream;

/** Converts hazards to and from messages. */
public final class HazardCodec {
    private HazardCodec() {}

    public static List<HazardMessage> toMessages(List<Hazard> hazards) {
        return hazards.stream()
                .map(hazard -> HazardMessage.newBuilder()
                        .setKind(hazard.kind().text())
                        .setSubject(hazard.subject())
                        .setHarm(hazard.harm())
                        .addAllRemedies(hazard.remedies())
                        .build())
                .toList();
    }

    /** Leaves out the kinds that only a newer version knows. The text of a refusal still describes them. */
    public static List<Hazard> fromMessages(List<HazardMessage> messages) {
        return messages.stream()
                .flatMap(message -> Stream.of(Hazard.Kind.values())
                        .filter(kind -> kind.text().equals(message.getKind()))
                        .map(kind ->
                                new Hazard(kind, message.getSubject(), message.getHarm(), message.getRemediesList())))
                .toList();
    }
}
