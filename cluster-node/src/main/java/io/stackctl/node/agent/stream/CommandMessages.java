package io.stackctl.node.agent.stream;

import com.google.protobuf.ByteString;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.TerminalSizeMessage;

/** Translates between the messages of a command's stream and a {@link ContainerCommand}. */
public final class CommandMessages {
    private CommandMessages() {}

    public static ExecOutput output(ContainerCommand.Output output) {
        var bytes = ByteString.copyFrom(output.bytes().toArray());
        var message = ExecOutput.newBuilder();
        return (output.stderr() ? message.setErrorOutput(bytes) : message.setOutput(bytes)).build();
    }

    public static ExecOutput refusal(String reason) {
        return ExecOutput.newBuilder().setRefused(reason).build();
    }

    public static ContainerCommand.Size size(TerminalSizeMessage size) {
        return new ContainerCommand.Size(size.getRows(), size.getColumns());
    }

    public static void apply(ExecInput input, ContainerCommand command) throws RuntimeFailure {
        switch (input.getKindCase()) {
            case INPUT -> command.write(input.getInput().toByteArray());
            case END -> command.endInput();
            case SIZE -> command.resize(size(input.getSize()));
            default -> {
                // The other kinds, including those of newer clients, are not input for the process.
            }
        }
    }
}
