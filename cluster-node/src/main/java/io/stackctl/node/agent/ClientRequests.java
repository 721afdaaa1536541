package io.stackctl.node.agent;

import io.stackctl.wire.proto.ManagerMessage;

/** Dispatches the log, exec and volume requests that managers forward to this node for their clients. */
record ClientRequests(TaskLogs logs, TaskCommands commands, AgentFeatures.VolumeRequests volumes) {
    /** Starts or cancels a request without blocking. Ignores other messages. */
    void dispatch(ManagerMessage message) {
        if (message.hasLogs()) {
            logs.publish(message.getLogs());
        } else if (message.hasCancelLogs()) {
            logs.cancel(message.getCancelLogs().getId());
        } else if (message.getCommand().getStart().hasVolume()) {
            volumes.start(message.getCommand());
        } else if (message.hasCommand()) {
            commands.start(message.getCommand());
        }
    }

    /**
     * Cancels volume commands and log requests. The manager of the next session sends the log requests again. Container
     * commands and moves have their own streams and may outlive the session.
     */
    void sessionEnded() {
        volumes.sessionEnded();
        logs.cancelAll();
    }

    void close() {
        logs.cancelAll();
        commands.cancelAll();
        volumes.close();
    }
}
