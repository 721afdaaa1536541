package io.stackctl.node.image.manager;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.text.ImageName;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the images that nodes must keep, because a service, a task or a retained revision uses them. */
public final class RetainedImages {
    private RetainedImages() {}

    /**
     * Returns the image references in all stored specs that either name one of these repositories or are image IDs. See
     * {@link ImageUsers#repository}.
     */
    public static List<String> find(ClusterState state, Set<String> repositories) {
        return state.specs()
                .values()
                .flatMap(spec -> Stream.concat(
                        Stream.of(spec.container().image()),
                        spec.container().command().hooks().preStart().stream().flatMap(hook -> hook.image().stream())))
                .distinct()
                .filter(image -> ImageName.isId(image) || repositories.contains(ImageUsers.repository(image)))
                .toList();
    }
}
