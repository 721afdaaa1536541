package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How to build a service's image.
 *
 * @param context an absolute directory, or the URL of a repository or an archive
 * @param dockerfile relative to the context, unless it is absolute
 * @param inline the text of the Dockerfile
 * @param secrets references to top-level secrets; the target is the secret's ID in the Dockerfile
 * @param platforms the platforms that the file specifies; if empty, the platforms of the eligible nodes are used
 * @param tags further names for the image
 * @param contexts named contexts; {@code service:NAME} is the image that another service builds
 */
public record Build(
        Span span,
        Located<String> context,
        Optional<Located<String>> dockerfile,
        Optional<String> inline,
        SortedMap<String, String> arguments,
        Optional<String> target,
        List<FileUse> secrets,
        List<String> platforms,
        List<String> tags,
        SortedMap<String, String> contexts,
        Options options) {
    /** The prefix of a named context that refers to another service's image. */
    public static final String SERVICE_CONTEXT = "service:";

    public Build {
        secrets = List.copyOf(secrets);
        platforms = List.copyOf(platforms);
        tags = List.copyOf(tags);
    }

    /** Settings that are passed to the builder unchanged. */
    public record Options(
            SortedMap<String, String> labels,
            Optional<String> network,
            List<String> extraHosts,
            List<String> ssh,
            List<String> cacheFrom,
            List<String> cacheTo,
            Optional<String> sharedMemory,
            boolean noCache,
            boolean pull) {}

    /** The name of the image of a service that has no {@code image} key, as Compose generates it. */
    public static String defaultImage(String stack, String service) {
        return (stack + "-" + service).toLowerCase(Locale.ROOT).replaceAll("[._-]{2,}", "-") + ":latest";
    }

    /** Whether a context names a repository, an archive or an image instead of a directory. */
    public static boolean isRemote(String context) {
        return context.contains("://") || context.startsWith("git@") || context.startsWith("github.com/");
    }

    /** Omits the arguments, which may be secret. */
    @Override
    public String toString() {
        return "build at " + span;
    }
}
