package io.stackctl.cli.client;

import io.stackctl.report.StackStatus;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.StackStatusMessage;

/** Decodes a stack status message as the CLI does, for tests in other packages. */
public final class StatusReader {
    private StatusReader() {}

    public static StackStatus read(StackStatusMessage message) {
        try {
            return ResponseMessages.status(message);
        } catch (DecodeException e) {
            throw new AssertionError("the CLI cannot decode the manager's status message", e);
        }
    }
}
