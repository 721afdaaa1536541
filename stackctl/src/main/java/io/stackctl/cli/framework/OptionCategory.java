package io.stackctl.cli.framework;

import java.util.List;
import java.util.stream.Stream;

/** The headings under which a command with {@link GroupedOptions} lists its options, in order. */
enum OptionCategory {
    FILES("File Options", "--compose-file", "--env-file", "--no-deps", "--profile", "--project", "--service"),
    IMAGES("Image Options", "--build", "--push", "--resolve-image", "--strict-images", "--with-registry-auth"),
    RELEASE(
            "Release Options",
            "--accept",
            "--allow-pending",
            "--keep-secrets",
            "--backup",
            "--canary",
            "--force-recreate",
            "--keep",
            "--message",
            "--on-failure",
            "--plan",
            "--prune",
            "--renew-anon-volumes",
            "--to"),
    WAITING("Wait Options", "--detach", "--lock-wait", "--timeout"),
    OUTPUT(
            "Output Options",
            "--exit-code",
            "--output",
            "--progress",
            "--quiet",
            "--report",
            "--show-contents",
            "--show-values"),
    OTHER("Options");

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
    private final List<String> options;

    OptionCategory(String title, String... options) {
        this.title = title;
        this.options = List.of(options);
    }

    static OptionCategory of(String longName) {
        return Stream.of(values())
                .filter(category -> category.options.contains(longName))
                .findFirst()
                .orElse(OTHER);
    }

    String title() {
        return title;
    }
}
