package io.stackctl.rollout;

import io.stackctl.spec.Rollout;
import java.util.Optional;

/** Why a service whose file sets no order starts or stops first. */
public enum OrderReason {
    HAS_CLIENTS("it has clients and holds nothing exclusive"),
    NO_CLIENTS("it has no published port or proxy route, and no service depends on a port of it"),
    ONE_SHOT("it runs to completion"),
    WRITABLE_DATA("it has a writable volume or bind mount"),
    LEASE("it has a lease"),
    HOST_PORT("it has a host port"),
    HOST_NETWORK("it uses the host's network"),
    FIXED_ADDRESS("it has a fixed address"),
    DEVICE("it has access to a device"),
    SHARED_NAMESPACE("it shares a namespace"),
    DOCKER_SOCKET("it mounts the Docker socket"),
    OUTGOING_VERSION("the version that is rolled back stops first"),
    UNSEEN_PORTS("its node cannot see on which ports it listens"),
    LOW_MEMORY("its node lacks the memory for a second copy");

    private final String text;

    OrderReason(String text) {
        this.text = text;
    }

    public Rollout.Order order() {
        return this == HAS_CLIENTS ? Rollout.Order.START_FIRST : Rollout.Order.STOP_FIRST;
    }

    /** A clause about the service. */
    public String text() {
        return text;
    }

    Optional<OrderReason> when(boolean applies) {
        return applies ? Optional.of(this) : Optional.empty();
    }
}
