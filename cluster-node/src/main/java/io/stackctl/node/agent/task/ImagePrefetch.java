package io.stackctl.node.agent.task;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.PrefetchImages;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Gets a service's images before this node has a task of it, under the rules that will apply to that task. */
public record ImagePrefetch(ContainerRuntime runtime, Images images) {
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    /** Tells the manager that a pull is running. */
    public interface Heartbeat {
        /** Returns false if the manager no longer waits. */
        boolean send() throws LinkBroken, InterruptedException;
    }

    /** Returns once the node has all images. Throws a {@link RuntimeFailure} if it cannot get one. */
    public void run(PrefetchImages request, Heartbeat heartbeat)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var access = new ImageAccess(runtime, images, spec(request), image -> credentials(request, image));
        ContainerSpec container = access.spec().container();
        PullPolicy policy = Preparation.pullPolicy(container);
        if (policy == PullPolicy.NEVER && !images.isPresent(container.image())) {
            throw Preparation.neverPulled(container.image());
        }
        var waiter = new TaskKey(
                new ServiceId(request.getServiceId()),
                new TaskId(UUID.randomUUID().toString()));
        if (policy == PullPolicy.ALWAYS && !request.getAcceptLocal()) {
            pull(waiter, access, container.image(), heartbeat);
        }
        var needed = new ArrayList<>(PreStartHooks.images(access.spec()));
        needed.addFirst(container.image());
        for (String image : needed) {
            if (!images.isPresent(image)) {
                pull(waiter, access, image, heartbeat);
            }
            access.checkImage(image);
        }
    }

    private void pull(TaskKey waiter, ImageAccess access, String image, Heartbeat heartbeat)
            throws RuntimeFailure, IOException, LinkBroken, InterruptedException {
        var changed = new Semaphore(0);
        Images.Pull pull =
                images.pull(waiter, access.spec(), image, access.credentials().apply(image), changed::release);
        try {
            do {
                // A rate limit can last for hours, during which the image must be reported as missing.
                if (pull.rateLimited()) {
                    throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, pull.message());
                }
                if (!heartbeat.send()) {
                    throw new IOException("the manager no longer waits for image " + image);
                }
                var _ = changed.tryAcquire(HEARTBEAT_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            } while (!pull.done());
        } finally {
            images.release(waiter);
        }
        access.recordAccess(image);
    }

    private static ServiceSpec spec(PrefetchImages request) throws IOException {
        try {
            return SpecCodec.fromMessage(request.getSpec());
        } catch (DecodeException invalid) {
            throw new IOException("cannot read the service's spec: " + invalid.getMessage(), invalid);
        }
    }

    private static Optional<RegistryLogin> credentials(PrefetchImages request, String image) {
        return request.getLoginsList().stream()
                .filter(login -> login.getName().equals(ImageRegistry.of(image)))
                .findFirst()
                .map(login -> new RegistryLogin(login.getValue()));
    }
}
