package io.stackctl.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parts of an image reference, {@code repository[:tag][@digest]}. Parsing validates nothing. */
public record ImageName(String repository, Optional<String> tag, Optional<String> digest) {
    private static final Pattern ID = Pattern.compile("(?:sha256:)?[0-9a-f]{64}");
    private static final int MAX_NAME_LENGTH = 255;

    private static final String COMPONENT = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*";
    private static final String DOMAIN_COMPONENT = "(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])";
    private static final String HOST =
            "(?:" + DOMAIN_COMPONENT + "(?:\\." + DOMAIN_COMPONENT + ")*|\\[(?:[a-fA-F0-9:]+)\\])";
    private static final Pattern DOMAIN = Pattern.compile(HOST + "(?::[0-9]+)?");
    private static final Pattern PATH = Pattern.compile(COMPONENT + "(?:/" + COMPONENT + ")*");
    private static final Pattern TAG = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,127}");

    /** The group is possessive, because a greedy one uses the stack for each repetition. */
    private static final Pattern DIGEST =
            Pattern.compile("[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*+:[0-9a-fA-F]{32,}");

    private static final Pattern IDENTIFIER = Pattern.compile("[a-f0-9]{64}");

    /** Returns whether the reference is a local image ID, which no registry knows. */
    public static boolean isId(String reference) {
        return ID.matcher(reference).matches();
    }

    public static ImageName parse(String reference) {
        int at = reference.indexOf('@');
        var name = at < 0 ? reference : reference.substring(0, at);
        int colon = name.lastIndexOf(':');
        boolean tagged = colon > name.lastIndexOf('/');
        return new ImageName(
                tagged ? name.substring(0, colon) : name,
                tagged ? Optional.of(name.substring(colon + 1)) : Optional.empty(),
                at < 0 ? Optional.empty() : Optional.of(reference.substring(at + 1)));
    }

    /** Returns the first of several path components if it has a dot or a port, or is {@code localhost}. */
    public static Optional<String> host(String reference) {
        return firstComponent(reference)
                .filter(first -> first.contains(".") || first.contains(":") || first.equals("localhost"));
    }

    /** Returns the text before the first slash; empty if there is no slash. */
    public static Optional<String> firstComponent(String reference) {
        int slash = reference.indexOf('/');
        return slash < 0 ? Optional.empty() : Optional.of(reference.substring(0, slash));
    }

    /** A path has no uppercase letters, so a first component with any can only be a host. */
    public Optional<String> domain() {
        return host(repository)
                .or(() -> firstComponent(repository)
                        .filter(first -> !first.toLowerCase(Locale.ROOT).equals(first)));
    }

    public String path() {
        return domain().map(host -> repository.substring(host.length() + 1)).orElse(repository);
    }

    /** Whether the name follows the grammar of the distribution project, which engines and registries share. */
    public boolean isValid() {
        boolean bareId = tag.isEmpty()
                && digest.isEmpty()
                && IDENTIFIER.matcher(repository).matches();
        return !bareId
                && domain().orElse("docker.io").length() + path().length() < MAX_NAME_LENGTH
                && absentOrMatches(domain(), DOMAIN)
                && PATH.matcher(path()).matches()
                && absentOrMatches(tag, TAG)
                && absentOrMatches(digest, DIGEST);
    }

    private static boolean absentOrMatches(Optional<String> part, Pattern grammar) {
        return part.isEmpty() || grammar.matcher(part.get()).matches();
    }

    /** What the engine pulls: the digest if there is one, otherwise the tag. */
    public String version() {
        return digest.or(() -> tag).orElse("latest");
    }

    public String withoutDigest() {
        return repository + tag.map(text -> ":" + text).orElse("");
    }
}
