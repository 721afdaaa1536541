package io.stackctl.node.engineapi.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed path and query of a request.
 *
 * @param version the client's API version, such as {@code 1.50}; empty if the path has no version prefix
 * @param segments the decoded path segments after the version
 */
public record ApiPath(Optional<String> version, List<String> segments, Map<String, List<String>> query) {
    private static final Pattern VERSION = Pattern.compile("v(\\d{1,4}\\.\\d{1,4})");

    public ApiPath {
        segments = List.copyOf(segments);
    }

    /** Parses a request target. Returns empty if it is malformed or cannot be decoded. */
    static Optional<ApiPath> of(String target) {
        try {
            var decoder = new QueryStringDecoder(target);
            // Split before decoding, because an encoded slash is part of a name.
            var segments = Arrays.stream(decoder.rawPath().split("/", -1))
                    .skip(1)
                    .map(part -> QueryStringDecoder.decodeComponent(part.replace("+", "%2B")))
                    .toList();
            var version = segments.isEmpty() ? Optional.<String>empty() : version(segments.getFirst());
            return Optional.of(new ApiPath(
                    version,
                    version.isPresent() ? segments.subList(1, segments.size()) : segments,
                    decoder.parameters()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The container that the path names, unless it asks to remove or rename it. */
    Optional<String> container() {
        return segments.size() > 2
                        && !segments.getLast().equals("rename")
                        && segments.getFirst().equals("containers")
                ? Optional.of(segments.get(1))
                : Optional.empty();
    }

    /** Returns a request target for another container. */
    public static String withContainer(String target, String container) {
        return target.replaceFirst("/containers/[^/]+", Matcher.quoteReplacement("/containers/" + container));
    }

    private static Optional<String> version(String segment) {
        var matcher = VERSION.matcher(segment);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the first value of a query parameter, or empty if it is absent. */
    public Optional<String> parameter(String name) {
        var values = query.get(name);
        return values == null ? Optional.empty() : values.stream().findFirst();
    }

    /**
     * Parses a boolean as Docker does: every value is true except the empty string, {@code 0}, {@code no}, {@code
     * false} and {@code none}.
     */
    public boolean flag(String name) {
        return parameter(name)
                .map(String::strip)
                .filter(text -> !text.isEmpty()
                        && !text.equals("0")
                        && !text.equalsIgnoreCase("no")
                        && !text.equalsIgnoreCase("false")
                        && !text.equalsIgnoreCase("none"))
                .isPresent();
    }

    /** For the parameters that Docker reads with Go's {@code strconv.ParseBool}, where {@code f} is also false. */
    public boolean goFlag(String name) {
        return flag(name) && !parameter(name).orElse("").equalsIgnoreCase("f");
    }
}
