package io.stackctl.cli.client.state;

import java.time.Instant;
import java.util.List;

/**
 * An image that the managers store.
 *
 * @param stack empty if every stack may use it
 * @param tagged whether a deploy resolves {@code name} to this image
 * @param copies how many of the {@code managers} responded and have the complete image
 * @param services the services whose current or retained specs use it
 */
public record ImageState(
        String stack,
        String name,
        String reference,
        boolean tagged,
        List<String> platforms,
        long size,
        Instant pushedAt,
        int copies,
        int managers,
        List<String> services) {
    public ImageState {
        platforms = List.copyOf(platforms);
        services = List.copyOf(services);
    }
}
