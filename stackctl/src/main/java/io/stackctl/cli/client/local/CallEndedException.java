package io.stackctl.cli.client.local;

import io.grpc.Status;

/** Thrown when the caller stops waiting because it was interrupted or the deadline passed. */
final class CallEndedException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Status status;

    CallEndedException(Status status) {
        super(status.getDescription());
        this.status = status;
    }

    Status status() {
        return status;
    }
}
