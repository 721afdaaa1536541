package io.stackctl.spec;

import java.util.List;
import java.util.Optional;

/** Creates a service spec from a name and an image, with defaults for everything else. */
public final class NewService {
    private NewService() {}

    public static ServiceSpec of(String name, String image) {
        return new ServiceSpec(
                name,
                Immutable.emptyMap(),
                container(image),
                new Mode.Replicated(Defaults.REPLICAS),
                Resources.NONE,
                Defaults.RESTART,
                Defaults.ROLLOUT,
                Defaults.ROLLOUT,
                Placement.ANYWHERE,
                List.of(),
                List.of(),
                Defaults.ENDPOINT_MODE,
                new TaskTimings(Defaults.DRAIN, Defaults.PROGRESS_DEADLINE),
                Optional.empty(),
                0);
    }

    private static ContainerSpec container(String image) {
        return new ContainerSpec(
                image,
                Command.OF_IMAGE,
                ContainerDns.DEFAULT,
                Immutable.emptyMap(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Defaults.STOP_GRACE,
                Privileges.NORMAL,
                NodeAccess.NONE,
                Optional.empty());
    }
}
