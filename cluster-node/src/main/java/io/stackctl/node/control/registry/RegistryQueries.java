package io.stackctl.node.control.registry;

import io.stackctl.node.control.registry.ImageDigests.Registry;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.AnonymousRetry;
import io.stackctl.node.docker.image.AnonymousRetry.Result;
import io.stackctl.wire.retry.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The registry queries of one request. They share a deadline and none is repeated, so that the client outlasts a slow
 * registry. An abandoned query ends at its own timeout.
 */
final class RegistryQueries {
    private final Deadline deadline = Deadline.after(RegistryLimits.REQUEST_TIMEOUT);
    private final Map<Query, Future<Result<Optional<RegistryImage>>>> started = new HashMap<>();

    private record Query(String image, Optional<RegistryLogin> login) {}

    /** Starts the query in the background, unless the request has already made it. */
    Future<Result<Optional<RegistryImage>>> start(Registry registry, String image, Optional<RegistryLogin> login) {
        return started.computeIfAbsent(new Query(image, login), _ -> {
            var response =
                    new FutureTask<>(() -> AnonymousRetry.send(login, attempt -> registry.lookUp(image, attempt)));
            Thread.ofVirtual().name("registry-lookup").start(response);
            return response;
        });
    }

    Result<Optional<RegistryImage>> await(Future<Result<Optional<RegistryImage>>> response) throws RuntimeFailure {
        try {
            return response.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the registry did not respond in time");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the lookup was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeFailure failed) {
                throw failed;
            }
            throw new IllegalStateException("unexpected exception during a registry lookup", e);
        }
    }
}
