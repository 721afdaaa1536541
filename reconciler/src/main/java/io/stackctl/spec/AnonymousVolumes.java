package io.stackctl.spec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Presents the anonymous volumes of a service as named volumes, one for each replica and path: all those of a project,
 * and those in which a node has found data for a {@linkplain #isPlain plain} service. This preserves their data when tasks are replaced.
 * The volumes' generation and paths are stored in service labels, so that recording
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
     * inspected the image. In a plain stack, it names each path at which a node has found data.
     */
    private static final String IMAGE_LABEL = "io.stackctl.image-volume.";

    /** The generation of a plain stack's service, once it is not the first. */
    private static final String RENEWAL_LABEL = "io.stackctl.volume-generation";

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

    /** The generation in the names of the service's anonymous volumes, in a project or in a plain stack. */
    public static int generationInNames(ServiceSpec spec) {
        int generation = generation(spec);
        if (generation > 0) {
            return generation;
        }
        String text = spec.labels().get(RENEWAL_LABEL);
        return text != null && GENERATION.matcher(text).matches() ? Integer.parseInt(text) : FIRST_GENERATION;
    }

    /**
     * Whether this is a long-running service of a plain stack, or a standalone one. Docker's clients run one-off work as
     * standalone services that are never restarted, each under a new name, so their volumes would only pile up.
     */
    public static boolean isPlain(ServiceSpec spec) {
        return (spec.labels().containsKey(Namespace.LABEL) || spec.restart().condition() != Restart.Condition.NONE)
                && generation(spec) == 0
                && !spec.mode().job()
                && RunOnce.source(spec).isEmpty();
    }

    /** Whether this is a standalone service that is never restarted, whose anonymous volumes are deleted with each task. */
    public static boolean isOneOffStandalone(ServiceSpec spec) {
        return !spec.labels().containsKey(Namespace.LABEL)
                && spec.restart().condition() == Restart.Condition.NONE
                && generation(spec) == 0
                && !spec.mode().job()
                && RunOnce.source(spec).isEmpty();
    }

    /** Whether the nodes observe which of the service's anonymous volumes hold data. */
    public static boolean keepsWrittenData(ServiceSpec spec) {
        return isPlain(spec) && !isDisposable(spec);
    }

    /** Whether the tasks of a plain service's spec {@code next} get the anonymous volumes of those of {@code earlier}. */
    public static boolean takesOver(ServiceSpec next, ServiceSpec earlier) {
        return keepsWrittenData(next) && generationInNames(next) == generationInNames(earlier);
    }

    /** Whether a service label says that tasks may leave their anonymous volumes and host directories behind. */
    public static boolean isDisposable(ServiceSpec spec) {
        return "true".equals(spec.labels().get(MountSpec.Volume.DISPOSABLE_LABEL));
    }

    /** The paths at which a plain service is known to have data in an anonymous volume. */
    public static List<String> dataPaths(ServiceSpec spec) {
        // The scheduler asks this of every spec, and few have such a label.
        SortedMap<String, String> following = spec.labels().tailMap(IMAGE_LABEL);
        if (following.isEmpty() || !following.firstKey().startsWith(IMAGE_LABEL) || !keepsWrittenData(spec)) {
            return List.of();
        }
        List<String> recorded = imagePaths(spec);
        return Stream.concat(
                        declaredPaths(spec).stream().filter(recorded::contains),
                        unmountedImagePaths(spec, recorded).stream())
                .toList();
    }

    /** Returns a plain service's spec with the given generation, and with data at exactly the given paths. */
    public static ServiceSpec withData(ServiceSpec spec, int generation, Collection<String> paths) {
        var labels = new TreeMap<>(withGeneration(spec, generation, paths).labels());
        labels.remove(LABEL);
        if (generation > FIRST_GENERATION) {
            labels.put(RENEWAL_LABEL, Integer.toString(generation));
        }
        return labels.equals(spec.labels()) ? spec : spec.withLabels(labels);
    }

    /** The spec's mounts, with a name for each anonymous volume that is preserved, followed by the image's volumes. */
    public static List<MountSpec> mounts(ServiceSpec spec) {
        if (!preservesAny(spec)) {
            return spec.container().mounts();
        }
        var mounts = new ArrayList<>(spec.container().mounts());
        for (var path : unmountedImagePaths(spec, imagePaths(spec))) {
            mounts.add(MountSpec.Volume.anonymous(path));
        }
        SortedSet<String> preserved = paths(spec);
        mounts.replaceAll(mount -> mount instanceof MountSpec.Volume volume
                        && volume.name().isEmpty()
                        && preserved.contains(normalizePath(volume.target()))
                ? withGeneratedName(spec, volume)
                : mount);
        return mounts;
    }

    private static boolean preservesAny(ServiceSpec spec) {
        return generation(spec) > 0 || !dataPaths(spec).isEmpty();
    }

    /** Returns an equivalent spec that lists the preserved anonymous volumes as named volumes. */
    public static ServiceSpec withNamedVolumes(ServiceSpec spec) {
        if (!preservesAny(spec)) {
            return spec;
        }
        var labels = new TreeMap<>(spec.labels());
        labels.remove(LABEL);
        labels.keySet().removeIf(key -> key.startsWith(IMAGE_LABEL));
        return spec.withLabels(labels).withContainer(spec.container().withMounts(mounts(spec)));
    }

    /** The known mount paths of the service's preserved anonymous volumes. */
    public static SortedSet<String> paths(ServiceSpec spec) {
        var paths = new TreeSet<>(dataPaths(spec));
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
        var paths = new TreeSet<String>();
        if (imagePaths.isEmpty()) {
            return paths;
        }
        var container = spec.container();
        var targets = Stream.concat(
                        container.mounts().stream().map(MountSpec::target),
                        Stream.concat(container.configs().stream(), container.secrets().stream())
                                .map(FileReference::target))
                .map(AnonymousVolumes::normalizePath)
                .toList();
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
        labels.remove(RENEWAL_LABEL);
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
        if (path.startsWith("/") && !path.endsWith("/") && !path.contains("//") && !path.contains("/.")) {
            return path;
        }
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
        if (isDisposable(spec)) {
            labels.put(MountSpec.Volume.DISPOSABLE_LABEL, "true");
        }
        return new MountSpec.Volume(
                Optional.of(
                        AnonymousVolumeName.template(spec, generationInNames(spec), normalizePath(volume.target()))),
                volume.target(),
                volume.readOnly(),
                volume.noCopy(),
                volume.subpath(),
                labels,
                volume.driver());
    }
}
