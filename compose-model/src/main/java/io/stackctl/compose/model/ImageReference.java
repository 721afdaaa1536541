package io.stackctl.compose.model;

import io.stackctl.spec.ImageRegistry;
import io.stackctl.text.ImageName;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The name of an image: {@code [domain/]path[:tag][@digest]}.
 *
 * <p>The grammar is that of the distribution project, which engines and registries share.
 */
public record ImageReference(Optional<String> domain, String path, Optional<String> tag, Optional<String> digest) {
    private static final Set<String> HUB = Set.of(ImageRegistry.HUB, "index.docker.io");
    private static final String OFFICIAL = "library/";
    private static final int MAX_NAME_LENGTH = 255;

    private static final String COMPONENT = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*";
    private static final String DOMAIN_COMPONENT = "(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])";
    private static final String HOST =
            "(?:" + DOMAIN_COMPONENT + "(?:\\." + DOMAIN_COMPONENT + ")*|\\[(?:[a-fA-F0-9:]+)\\])";
    private static final Pattern DOMAIN = Pattern.compile(HOST + "(?::[0-9]+)?");
    private static final Pattern PATH = Pattern.compile(COMPONENT + "(?:/" + COMPONENT + ")*");
    private static final Pattern TAG = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,127}");
    private static final Pattern DIGEST =
            Pattern.compile("[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}");
    private static final Pattern IDENTIFIER = Pattern.compile("[a-f0-9]{64}");

    /** Returns the reference, or empty if the text is invalid. */
    public static Optional<ImageReference> parse(String text) {
        var name = ImageName.parse(text);
        var repository = name.repository();
        // A path has no uppercase letters, so a first component with any can only be a host.
        var domain = ImageName.host(repository)
                .or(() -> ImageName.firstComponent(repository)
                        .filter(first -> !first.toLowerCase(Locale.ROOT).equals(first)));
        var path = domain.map(host -> repository.substring(host.length() + 1)).orElse(repository);
        boolean valid = !IDENTIFIER.matcher(text).matches()
                && domain.orElse(ImageRegistry.HUB).length() + path.length() < MAX_NAME_LENGTH
                && absentOrMatches(domain, DOMAIN)
                && PATH.matcher(path).matches()
                && absentOrMatches(name.tag(), TAG)
                && absentOrMatches(name.digest(), DIGEST);
        return valid ? Optional.of(new ImageReference(domain, path, name.tag(), name.digest())) : Optional.empty();
    }

    /** Returns the shortest form of the name, adding {@code latest} if it has neither a tag nor a digest. */
    public String withTag() {
        boolean hub = domain.isEmpty() || HUB.contains(domain.get());
        boolean official = hub && path.startsWith(OFFICIAL) && path.indexOf('/', OFFICIAL.length()) < 0;
        String shortPath = official ? path.substring(OFFICIAL.length()) : path;
        String domainPrefix = hub ? "" : domain.get() + "/";
        String suffix = tag.map(text -> ":" + text).orElse(digest.isPresent() ? "" : ":latest")
                + digest.map(text -> "@" + text).orElse("");
        return domainPrefix + shortPath + suffix;
    }

    private static boolean absentOrMatches(Optional<String> part, Pattern grammar) {
        return part.isEmpty() || grammar.matcher(part.get()).matches();
    }
}
