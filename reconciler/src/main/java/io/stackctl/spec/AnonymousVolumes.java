package io.stackctl.spec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Presents the anonymous volumes of a project's service as named volumes, one for each replica and path. This preserves
 * their data when tasks are replaced. The volumes' generation and paths are stored in service labels, so that recording
 * them replaces no task and a one-off task does not inherit them.
 */
public final class AnonymousVolumes {
    /**
     * The service label that preserves the volumes when tasks are replaced. Its value is their generation, a number
     * that {@code --renew-anon-volumes} increases to start with empty volumes.
     */
    public static final String LABEL = "io.stackctl.anonymous-volumes";

    /** The first generation, which takes over the data of the engine's anonymous volumes. */
    public static final int FIRST_GENERATION = 1;

    /** The maximum number of image {@code VOLUME}s that are preserved for a service. */
    public static final int MAX_IMAGE_PATHS = 64;

    /**
     * The prefix of a service label whose value is a {@code VOLUME} of the image, which is known only after a node has
     * inspected the image.
     */
    private static final String IMAGE_LABEL = "io.stackctl.image-volume.";

    private static final int MAX_PATH_LENGTH = 4096;
    private static final Pattern GENERATION = Pattern.compile("[1-9][0-9]{0,8}");
    private static final Pattern ENGINE_NAME = Pattern.compile("[0-9a-f]{64}");

    private AnonymousVolumes() {}

    /** Whether the engine generated this volume name. */
    public static boolean isEngineName(String name) {
        return ENGINE_NAME.matcher(name).matches();
    }

    /**
     * The generation of the preserved volumes, or 0 if each task gets new volumes. Always 0 for a job, whose slots have
     * no data of their own.
     */
    public static int generation(ServiceSpec spec) {
        var text = spec.labels().get(LABEL);
        return text != null && !spec.mode().job() && GENERATION.matcher(text).matches() ? Integer.parseInt(text) : 0;
    }

    /** The spec's mounts, with a name for each anonymous volume that is preserved, followed by the image's volumes. */
    public static List<MountSpec> mounts(ServiceSpec spec) {
        if (generation(spec) == 0) {
            return spec.container().mounts();
        }
        var mounts = new ArrayList<>(spec.container().mounts());
        for (var path : unmountedImagePaths(spec, imagePaths(spec))) {
            mounts.add(new MountSpec.Volume(
                    Optional.empty(), path, false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty()));
        }
        mounts.replaceAll(mount ->
                mount instanceof MountSpec.Volume volume && volume.name().isEmpty()
                        ? withGeneratedName(spec, volume)
                        : mount);
        return mounts;
    }

    /** Returns an equivalent spec that lists the preserved anonymous volumes as named volumes. */
    public static ServiceSpec withNamedVolumes(ServiceSpec spec) {
        if (generation(spec) == 0) {
            return spec;
        }
        var labels = new TreeMap<>(spec.labels());
        labels.remove(LABEL);
        return spec.withLabels(labels).withContainer(spec.container().withMounts(mounts(spec)));
    }

    /** The known mount paths of the service's preserved anonymous volumes. */
    public static SortedSet<String> paths(ServiceSpec spec) {
        var paths = new TreeSet<String>();
        if (generation(spec) > 0) {
            paths.addAll(declaredPaths(spec));
            paths.addAll(unmountedImagePaths(spec, imagePaths(spec)));
        }
        return paths;
    }

    /** The paths of the anonymous volumes that the spec lists. */
    public static List<String> declaredPaths(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(mount -> mount instanceof MountSpec.Volume volume
                        && volume.name().isEmpty())
                .map(mount -> normalizePath(mount.target()))
                .toList();
    }

    /**
     * The image's {@code VOLUME} paths for which the engine creates an anonymous volume, because nothing is mounted at
     * exactly that path. A mount of a parent directory does not count.
     */
    public static SortedSet<String> unmountedImagePaths(ServiceSpec spec, Collection<String> imagePaths) {
        var container = spec.container();
        var targets = Stream.concat(
                        container.mounts().stream().map(MountSpec::target),
                        Stream.concat(container.configs().stream(), container.secrets().stream())
                                .map(FileReference::target))
                .map(AnonymousVolumes::normalizePath)
                .toList();
        var paths = new TreeSet<String>();
        // A target with a placeholder might cover any path.
        if (targets.stream().noneMatch(target -> target.contains("{{"))) {
            imagePaths.stream()
                    .filter(path -> path.startsWith("/") && !path.contains("{{") && path.length() <= MAX_PATH_LENGTH)
                    .map(AnonymousVolumes::normalizePath)
                    .filter(path -> !path.equals("/") && !targets.contains(path))
                    .forEach(paths::add);
        }
        return paths;
    }

    /** The recorded {@code VOLUME}s of the service's images, including those that a mount covers now. */
    public static List<String> imagePaths(ServiceSpec spec) {
        return spec.labels().entrySet().stream()
                .filter(label -> label.getKey().startsWith(IMAGE_LABEL))
                .map(label -> label.getValue())
                .toList();
    }

    /**
     * Returns the spec with labels that preserve its anonymous volumes under the given generation, and that list
     * exactly the given image {@code VOLUME} paths.
     */
    public static ServiceSpec withGeneration(ServiceSpec spec, int generation, Collection<String> imagePaths) {
        var labels = new TreeMap<>(spec.labels());
        labels.keySet().removeIf(key -> key.startsWith(IMAGE_LABEL));
        labels.put(LABEL, Integer.toString(generation));
        imagePaths.stream()
                .distinct()
                .limit(MAX_IMAGE_PATHS)
                .forEach(path -> labels.put(IMAGE_LABEL + AnonymousVolumeName.encode(path), path));
        return spec.withLabels(labels);
    }

    /**
     * Adds image {@code VOLUME} paths to a spec whose anonymous volumes are preserved. Any other spec is returned
     * unchanged.
     */
    public static ServiceSpec withImagePaths(ServiceSpec spec, Collection<String> additional) {
        int generation = generation(spec);
        return generation == 0
                ? spec
                : withGeneration(
                        spec,
                        generation,
                        Stream.concat(imagePaths(spec).stream(), additional.stream())
                                .toList());
    }

    /** Returns the path as the engine reports it. */
    public static String normalizePath(String path) {
        var parts = new ArrayList<String>();
        for (var part : path.split("/", -1)) {
            if (part.equals("..") && !parts.isEmpty()) {
                parts.removeLast();
            } else if (!part.isEmpty() && !part.equals(".") && !part.equals("..")) {
                parts.add(part);
            }
        }
        return parts.stream().collect(Collectors.joining("/", "/", ""));
    }

    private static MountSpec withGeneratedName(ServiceSpec spec, MountSpec.Volume volume) {
        var labels = new TreeMap<>(volume.labels());
        Optional.ofNullable(spec.labels().get(Namespace.LABEL)).ifPresent(stack -> labels.put(Namespace.LABEL, stack));
        return new MountSpec.Volume(
                Optional.of(AnonymousVolumeName.template(spec, generation(spec), normalizePath(volume.target()))),
                volume.target(),
                volume.readOnly(),
                volume.noCopy(),
                volume.subpath(),
                labels,
                volume.driver());
    }
}
