package io.stackctl.wire;

import io.stackctl.cluster.Due;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StopCause;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.wire.proto.DueMessage;
import io.stackctl.wire.proto.PausedMessage;
import io.stackctl.wire.proto.ProgressDirectionMessage;
import io.stackctl.wire.proto.ProgressMessage;
import io.stackctl.wire.proto.RolledBackMessage;
import io.stackctl.wire.proto.RollingMessage;
import io.stackctl.wire.proto.ServiceMessage;
import io.stackctl.wire.proto.SettledMessage;
import io.stackctl.wire.proto.TaskAddressMessage;
import java.util.Optional;
import java.util.TreeMap;

/** Converts services and their rollout progress to and from messages. */
public final class ServiceCodec {
    private static final EnumTable<Progress.Direction, ProgressDirectionMessage> DIRECTION =
            EnumTable.of(Progress.Direction.class, ProgressDirectionMessage.class, "PROGRESS_DIRECTION_");

    private ServiceCodec() {}

    public static ServiceMessage toMessage(Service service) {
        var message = ServiceMessage.newBuilder()
                .setId(service.id().value())
                .setName(service.name())
                .setVersion(service.version().value())
                .setProgress(progress(service.progress()))
                .setCreatedAt(Scalars.toMessage(service.createdAt()))
                .setUpdatedAt(Scalars.toMessage(service.updatedAt()))
                .setRemoving(service.removing())
                .setStopped(service.stopped())
                .setPreDeploy(service.preDeploy());
        service.stack().ifPresent(stack -> message.setStack(stack.value()));
        service.previous().ifPresent(previous -> message.setPrevious(previous.value()));
        service.ports().forEach(port -> message.addPorts(PortCodec.toMessage(port)));
        service.addresses()
                .forEach((network, address) -> message.addAddresses(TaskAddressMessage.newBuilder()
                        .setNetwork(network.value())
                        .setAddress(address.bits())));
        service.canary().ifPresent(message::setCanary);
        service.recreatedIn().ifPresent(version -> message.setRecreatedIn(version.value()));
        switch (service.stopCause()) {
            case StopCause.ByUser(boolean confirmed) -> message.setStopConfirmed(confirmed);
            case StopCause.LeftFile(long revision) -> message.setLeftFileIn(revision);
            case StopCause.AwaitsDeploy _ -> message.setAwaitsDeploy(true);
        }
        service.due().ifPresent(due -> {
            var stored =
                    DueMessage.newBuilder().setAt(Scalars.toMessage(due.at())).setTimetable(due.cronWithZone());
            due.lastRun().ifPresent(last -> stored.setLastRun(Scalars.toMessage(last)));
            message.setDue(stored);
        });
        service.transit().forEach(port -> message.addTransit(PortCodec.toMessage(port)));
        return message.build();
    }

    public static Service fromMessage(ServiceMessage message) throws DecodeException {
        return Decoding.decode(message, ServiceCodec::read);
    }

    static Service read(ServiceMessage message) throws DecodeException {
        var addresses = new TreeMap<NetworkId, Ipv4Address>();
        for (var address : message.getAddressesList()) {
            addresses.put(new NetworkId(address.getNetwork()), new Ipv4Address(address.getAddress()));
        }
        return new Service(
                new ServiceId(message.getId()),
                Decoding.when(message.hasStack(), message.getStack(), StackId::new),
                message.getName(),
                new SpecVersion(message.getVersion()),
                Decoding.when(message.hasPrevious(), message.getPrevious(), SpecVersion::new),
                progress(message.getProgress()),
                Decoding.each(message.getPortsList(), PortCodec::read),
                Scalars.fromMessage(message.getCreatedAt()),
                Scalars.fromMessage(message.getUpdatedAt()),
                message.getRemoving(),
                addresses,
                Decoding.each(message.getTransitList(), PortCodec::read),
                message.getStopped(),
                Decoding.when(message.hasCanary(), message.getCanary()),
                message.getPreDeploy(),
                Decoding.when(
                        message.hasDue(),
                        message.getDue(),
                        due -> new Due(
                                Scalars.fromMessage(due.getAt()),
                                due.getTimetable(),
                                Decoding.when(due.hasLastRun(), due.getLastRun(), last -> Scalars.fromMessage(last)))),
                stopCause(message),
                Decoding.when(message.hasRecreatedIn(), message.getRecreatedIn(), SpecVersion::new));
    }

    private static StopCause stopCause(ServiceMessage message) {
        if (message.hasLeftFileIn()) {
            return new StopCause.LeftFile(message.getLeftFileIn());
        }
        return message.getAwaitsDeploy()
                ? new StopCause.AwaitsDeploy()
                : new StopCause.ByUser(message.getStopConfirmed());
    }

    private static ProgressMessage progress(Progress progress) {
        var message = ProgressMessage.newBuilder();
        return switch (progress) {
            case Progress.Settled() ->
                message.setSettled(SettledMessage.getDefaultInstance()).build();
            case Progress.Rolling rolling ->
                message.setRolling(rolling(rolling)).build();
            case Progress.Paused paused ->
                message.setPaused(PausedMessage.newBuilder()
                                .setDirection(DIRECTION.toMessage(paused.direction()))
                                .setWhy(paused.why())
                                .setCause(RolloutCauseCodec.toMessage(paused.cause()))
                                .setAt(Scalars.toMessage(paused.at()))
                                .setAsked(paused.userRequested()))
                        .build();
            case Progress.RolledBack rolledBack ->
                message.setRolledBack(RolledBackMessage.newBuilder()
                                .setWhy(rolledBack.why())
                                .setCause(RolloutCauseCodec.toMessage(rolledBack.cause()))
                                .setAt(Scalars.toMessage(rolledBack.at())))
                        .build();
        };
    }

    private static Progress progress(ProgressMessage message) throws DecodeException {
        return switch (message.getProgressCase()) {
            case SETTLED -> Progress.SETTLED;
            case ROLLING -> rolling(message.getRolling());
            case PAUSED -> {
                var paused = message.getPaused();
                yield new Progress.Paused(
                        DIRECTION.fromMessage(paused.getDirection()),
                        paused.hasCause()
                                ? RolloutCauseCodec.read(paused.getCause())
                                : LegacyText.rolloutCause(paused.getWhy()),
                        Scalars.fromMessage(paused.getAt()),
                        paused.getAsked());
            }
            case ROLLED_BACK -> {
                var rolledBack = message.getRolledBack();
                yield new Progress.RolledBack(
                        rolledBack.hasCause()
                                ? RolloutCauseCodec.read(rolledBack.getCause())
                                : LegacyText.rolloutCause(rolledBack.getWhy()),
                        Scalars.fromMessage(rolledBack.getAt()));
            }
            case PROGRESS_NOT_SET -> throw DecodeException.fromNewerVersion("a service's progress of an unknown kind");
        };
    }

    private static RollingMessage rolling(Progress.Rolling rolling) {
        var message = RollingMessage.newBuilder()
                .setDirection(DIRECTION.toMessage(rolling.direction()))
                .setStartedAt(Scalars.toMessage(rolling.startedAt()))
                .setBorn(KeyCodec.toMessage(rolling.startPosition()))
                .setSlots(rolling.slots());
        rolling.cause().ifPresent(cause -> message.setWhy(cause.text()).setCause(RolloutCauseCodec.toMessage(cause)));
        return message.build();
    }

    private static Progress rolling(RollingMessage message) throws DecodeException {
        return new Progress.Rolling(
                DIRECTION.fromMessage(message.getDirection()),
                Scalars.fromMessage(message.getStartedAt()),
                KeyCodec.read(message.getBorn()),
                message.hasCause()
                        ? Optional.of(RolloutCauseCodec.read(message.getCause()))
                        : Decoding.when(message.hasWhy(), message.getWhy(), LegacyText::rolloutCause),
                message.getSlots());
    }
}
