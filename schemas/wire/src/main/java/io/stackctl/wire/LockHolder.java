package io.stackctl.wire;

import io.stackctl.wire.proto.LockHolderMessage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The holder of a stack's lock, with the purpose and start time. */
public record LockHolder(String stack, String holder, String purpose, Instant since) {
    /** The purposes with which every version of the CLI asks for a way out of a release. */
    public static final String ABORT = "abort";

    public static final String ROLLBACK = "rollback";

    /** The purpose of a client that queues behind running pre-deploy commands. */
    public static final String DEPLOY = "deploy";

    public static LockHolder fromMessage(LockHolderMessage message) {
        return new LockHolder(
                message.getStack(), message.getHolder(), message.getPurpose(), Nanos.instant(message.getSince()));
    }

    public LockHolderMessage toMessage() {
        return LockHolderMessage.newBuilder()
                .setStack(stack)
                .setHolder(holder)
                .setPurpose(purpose)
                .setSince(Nanos.of(since))
                .build();
    }

    /** Returns the message for a waiting client. */
    @Override
    public String toString() {
        return "stack " + stack + " is locked by " + holder + " (" + purpose + ") since "
                + since.truncatedTo(ChronoUnit.SECONDS);
    }
}
