package io.stackctl.wire;

import io.stackctl.cluster.StandbyState;
import io.stackctl.wire.proto.StandbyStateMessage;
import io.stackctl.wire.proto.StoredOldCopyMessage;
import io.stackctl.wire.proto.StoredStandbyAttemptMessage;
import io.stackctl.wire.proto.StoredStandbyCopyMessage;
import io.stackctl.wire.proto.StoredStandbyFailoverMessage;
import io.stackctl.wire.proto.StoredStandbyFailureMessage;
import io.stackctl.wire.proto.StoredStandbyPromotionMessage;
import io.stackctl.wire.proto.StoredStandbyStepMessage;
import java.util.Optional;

/** Converts the stored state of a standby to and from its message. */
final class StandbyStateCodec {
    private static final EnumTable<StandbyState.Step, StoredStandbyStepMessage> STEPS =
            EnumTable.of(StandbyState.Step.class, StoredStandbyStepMessage.class, "STORED_STANDBY_STEP_");

    private StandbyStateCodec() {}

    static StandbyStateMessage toMessage(StandbyState standby) {
        var message = StandbyStateMessage.newBuilder();
        standby.copy()
                .ifPresent(copy -> message.setCopy(StoredStandbyCopyMessage.newBuilder()
                        .setId(copy.id())
                        .setNode(copy.node())
                        .setDataAt(Scalars.toMessage(copy.dataAt()))
                        .setNoWriters(copy.noWriters())
                        .setOutdated(copy.outdated())));
        standby.copy()
                .flatMap(StandbyState.Copy::imageError)
                .ifPresent(error -> message.getCopyBuilder().setImageError(error));
        standby.attempt()
                .ifPresent(attempt -> message.setAttempt(StoredStandbyAttemptMessage.newBuilder()
                        .setId(attempt.id())
                        .setNode(attempt.node())
                        .setStartedAt(Scalars.toMessage(attempt.startedAt()))));
        standby.failure()
                .ifPresent(failure -> message.setFailure(StoredStandbyFailureMessage.newBuilder()
                        .setStep(STEPS.toMessage(failure.step()))
                        .setNode(failure.node())
                        .setAt(Scalars.toMessage(failure.at()))
                        .setCount(failure.count())
                        .setError(failure.error())));
        standby.promotion()
                .ifPresent(promotion -> message.setPromotion(StoredStandbyPromotionMessage.newBuilder()
                        .setAutomatic(promotion.automatic())
                        .setRequiresLeases(promotion.requiresLeases())
                        .setFenced(promotion.fenced())));
        standby.lastFailover().map(StandbyStateCodec::toMessage).ifPresent(message::setLastFailover);
        for (StandbyState.OldCopy old : standby.oldCopies()) {
            var stored = message.addOldCopiesBuilder().setFailover(toMessage(old.failover()));
            old.keptAs().ifPresent(stored::setKeptAs);
        }
        standby.sourceLostAt().map(Scalars::toMessage).ifPresent(message::setSourceLostAt);
        standby.writersStoppedAt().map(Scalars::toMessage).ifPresent(message::setWritersStoppedAt);
        return message.setRebootExpected(standby.rebootExpected())
                .addAllRedundantOn(standby.redundantOn())
                .build();
    }

    private static StoredStandbyFailoverMessage toMessage(StandbyState.Failover failover) {
        return StoredStandbyFailoverMessage.newBuilder()
                .setFrom(failover.from())
                .setTo(failover.to())
                .setLossless(failover.lossless())
                .setDataAt(Scalars.toMessage(failover.dataAt()))
                .setAt(Scalars.toMessage(failover.at()))
                .build();
    }

    static StandbyState read(StandbyStateMessage message) throws DecodeException {
        return new StandbyState(
                Decoding.when(message.hasCopy(), message.getCopy(), StandbyStateCodec::copy),
                Decoding.when(message.hasAttempt(), message.getAttempt(), StandbyStateCodec::attempt),
                Decoding.when(message.hasFailure(), message.getFailure(), StandbyStateCodec::failure),
                Decoding.when(message.hasPromotion(), message.getPromotion(), StandbyStateCodec::promotion),
                Decoding.when(message.hasLastFailover(), message.getLastFailover(), StandbyStateCodec::failover),
                Decoding.when(message.hasSourceLostAt(), message.getSourceLostAt(), Scalars::fromMessage),
                Decoding.when(message.hasWritersStoppedAt(), message.getWritersStoppedAt(), Scalars::fromMessage),
                message.getRebootExpected(),
                message.getRedundantOnList(),
                Decoding.each(message.getOldCopiesList(), StandbyStateCodec::oldCopy));
    }

    private static StandbyState.OldCopy oldCopy(StoredOldCopyMessage message) throws DecodeException {
        return new StandbyState.OldCopy(
                failover(message.getFailover()),
                message.hasKeptAs() ? Optional.of(message.getKeptAs()) : Optional.empty());
    }

    private static StandbyState.Copy copy(StoredStandbyCopyMessage message) throws DecodeException {
        return new StandbyState.Copy(
                message.getId(),
                message.getNode(),
                Scalars.fromMessage(message.getDataAt()),
                message.getOutdated(),
                message.hasImageError() ? Optional.of(message.getImageError()) : Optional.empty(),
                message.getNoWriters());
    }

    private static StandbyState.Attempt attempt(StoredStandbyAttemptMessage message) throws DecodeException {
        return new StandbyState.Attempt(
                message.getId(), message.getNode(), Scalars.fromMessage(message.getStartedAt()));
    }

    private static StandbyState.Failure failure(StoredStandbyFailureMessage message) throws DecodeException {
        return new StandbyState.Failure(
                STEPS.fromMessage(message.getStep()),
                message.getNode(),
                Scalars.fromMessage(message.getAt()),
                message.getCount(),
                message.getError());
    }

    private static StandbyState.Promotion promotion(StoredStandbyPromotionMessage message) {
        return new StandbyState.Promotion(message.getAutomatic(), message.getRequiresLeases(), message.getFenced());
    }

    private static StandbyState.Failover failover(StoredStandbyFailoverMessage message) throws DecodeException {
        return new StandbyState.Failover(
                message.getFrom(),
                message.getTo(),
                Scalars.fromMessage(message.getDataAt()),
                Scalars.fromMessage(message.getAt()),
                message.getLossless());
    }
}
