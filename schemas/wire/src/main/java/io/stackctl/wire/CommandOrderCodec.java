package io.stackctl.wire;

import io.stackctl.cluster.AcceptedCommand;
import io.stackctl.cluster.CommandStart;
import io.stackctl.cluster.Revision;
import io.stackctl.wire.proto.AcceptedCommandKindMessage;
import io.stackctl.wire.proto.AcceptedCommandMessage;
import io.stackctl.wire.proto.CommandStartMessage;

/** Converts the records that order a stack's commands to and from messages. */
public final class CommandOrderCodec {
    private CommandOrderCodec() {}

    public static CommandStartMessage toMessage(CommandStart start) {
        return CommandStartMessage.newBuilder()
                .setRevision(start.revision().value())
                .setTerm(start.term())
                .setCount(start.count())
                .build();
    }

    public static CommandStart fromMessage(CommandStartMessage message) throws DecodeException {
        return Decoding.decode(
                message,
                start -> new CommandStart(new Revision(start.getRevision()), start.getTerm(), start.getCount()));
    }

    static AcceptedCommandMessage toMessage(AcceptedCommand command) {
        var kind = switch (command.kind()) {
            case DEPLOY -> AcceptedCommandKindMessage.ACCEPTED_COMMAND_KIND_DEPLOY;
            case PRUNING_DEPLOY -> AcceptedCommandKindMessage.ACCEPTED_COMMAND_KIND_PRUNING_DEPLOY;
            case REMOVAL -> AcceptedCommandKindMessage.ACCEPTED_COMMAND_KIND_REMOVAL;
        };
        return AcceptedCommandMessage.newBuilder()
                .setStack(command.stack())
                .setStart(toMessage(command.start()))
                .setKind(kind)
                .addAllServices(command.services())
                .addAllSkipped(command.skipped())
                .build();
    }

    static AcceptedCommand read(AcceptedCommandMessage message) throws DecodeException {
        var kind = switch (message.getKind()) {
            case ACCEPTED_COMMAND_KIND_DEPLOY -> AcceptedCommand.Kind.DEPLOY;
            case ACCEPTED_COMMAND_KIND_PRUNING_DEPLOY -> AcceptedCommand.Kind.PRUNING_DEPLOY;
            case ACCEPTED_COMMAND_KIND_REMOVAL -> AcceptedCommand.Kind.REMOVAL;
            case UNRECOGNIZED -> throw DecodeException.fromNewerVersion("a command of an unknown kind");
        };
        return new AcceptedCommand(
                message.getStack(),
                fromMessage(message.getStart()),
                kind,
                message.getServicesList(),
                message.getSkippedList());
    }
}
