package io.stackctl.spec;

import java.util.List;

/**
 * Where a service's tasks may run, and how they are spread.
 *
 * @param preferences label descriptors to spread over, such as {@code node.labels.zone}, most important first
 * @param maxReplicasPerNode the maximum number of the service's tasks on one node; 0 means no limit
 * @param platforms the platforms that the user allows; empty means any
 * @param imagePlatforms the platforms that the registry lists for the image; empty if unknown. They are resolved with
 *     the image's digest, and a change to them alone does not update the service
 */
public record Placement(
        List<Constraint> constraints,
        List<String> preferences,
        int maxReplicasPerNode,
        List<Platform> platforms,
        List<Platform> imagePlatforms) {
    public static final Placement ANYWHERE = new Placement(List.of(), List.of(), 0, List.of());

    public Placement {
        constraints = List.copyOf(constraints);
        preferences = List.copyOf(preferences);
        platforms = List.copyOf(platforms);
        imagePlatforms = List.copyOf(imagePlatforms);
        if (maxReplicasPerNode < 0) {
            throw new IllegalArgumentException("max replicas per node must not be negative: " + maxReplicasPerNode);
        }
    }

    /** Creates a placement for an image whose platforms are unknown. */
    public Placement(
            List<Constraint> constraints, List<String> preferences, int maxReplicasPerNode, List<Platform> platforms) {
        this(constraints, preferences, maxReplicasPerNode, platforms, List.of());
    }

    public Placement withImagePlatforms(List<Platform> others) {
        return new Placement(constraints, preferences, maxReplicasPerNode, platforms, others);
    }
}
