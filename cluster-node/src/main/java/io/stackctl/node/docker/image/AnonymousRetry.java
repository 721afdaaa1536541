package io.stackctl.node.docker.image;

import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import java.util.Optional;

/** Repeats a denied request without its credentials, because registries deny even a public image to an expired login. */
public final class AnonymousRetry {
    /** A pull or a lookup. */
    public interface Request<T> {
        T send(Optional<RegistryLogin> credentials) throws RuntimeFailure;
    }

    /**
     * The result of a request.
     *
     * @param denial the registry's refusal of the credentials, if the request succeeded only without them
     */
    public record Result<T>(T value, Optional<RuntimeFailure> denial) {}

    private AnonymousRetry() {}

    /** If the retry fails too, the failure is still a denial, because some registries report a private image as missing. */
    public static <T> Result<T> send(Optional<RegistryLogin> credentials, Request<T> request) throws RuntimeFailure {
        try {
            return new Result<>(request.send(credentials), Optional.empty());
        } catch (RuntimeFailure failure) {
            if (credentials.isEmpty() || failure.kind() != Kind.LOGIN) {
                throw failure;
            }
            return new Result<>(retry(request, failure), Optional.of(failure));
        }
    }

    private static <T> T retry(Request<T> request, RuntimeFailure denial) throws RuntimeFailure {
        try {
            return request.send(Optional.empty());
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            throw failure.kind() == Kind.LOGIN
                    ? denial
                    : new RuntimeFailure(Kind.LOGIN, denial.text() + "; without credentials: " + failure.text());
        }
    }
}
