package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Objects;
import java.util.regex.Pattern;

/** The errors of the volume commands. */
public final class Refusals {
    /**
     * The volume names that the Docker Engine accepts. The pattern also prevents a name from altering the URL path of
     * an engine request.
     */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,254}");

    private Refusals() {}

    public static StatusException refused(String reason) {
        return Status.FAILED_PRECONDITION.withDescription(reason).asException();
    }

    static String reason(StatusException failure) {
        return Objects.requireNonNullElse(
                failure.getStatus().getDescription(),
                failure.getStatus().getCode().name());
    }

    public static String requireValidName(String name) throws StatusException {
        if (!NAME.matcher(name).matches()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("invalid volume name: use up to 255 letters, digits and _.-, starting with a"
                            + " letter or digit")
                    .asException();
        }
        return name;
    }
}
