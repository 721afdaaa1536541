package io.stackctl.wire;

import io.stackctl.policy.Permission;
import io.stackctl.policy.Violation;
import io.stackctl.wire.proto.ViolationMessage;
import java.util.Optional;

/** Converts violations of the deploy role's policy to and from messages. */
public final class ViolationCodec {
    private ViolationCodec() {}

    public static ViolationMessage toMessage(Violation violation) {
        return ViolationMessage.newBuilder()
                .setSection(violation.section())
                .setName(violation.name())
                .setKey(violation.key())
                .setItem(violation.item())
                .setNeeds(violation.needs().text())
                .build();
    }

    /** Returns empty for a permission that only a newer version knows. The problem's details still describe it. */
    public static Optional<Violation> fromMessage(ViolationMessage message) {
        return Permission.parse(message.getNeeds())
                .map(needs -> new Violation(
                        message.getSection(), message.getName(), message.getKey(), message.getItem(), needs));
    }
}
