package io.stackctl.cli.build;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.Located;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the images that a build may read by name. It errs toward too many, because it does not evaluate the Dockerfile. */
final class DockerfileImages {
    private static final Pattern NAMES_AN_IMAGE = Pattern.compile("(?i)^\\s*(FROM|ARG)\\s|from=");

    private DockerfileImages() {}

    /** Returns those of the tagged names that the build mentions, or all if its Dockerfile cannot be read. */
    static Set<String> mayUse(Build build, Set<String> names) {
        Optional<String> dockerfile = build.inline().or(() -> read(build));
        if (dockerfile.isEmpty()) {
            return Set.copyOf(names);
        }
        Set<String> words = Stream.of(
                        dockerfile
                                .get()
                                .replaceAll("[\\\\`]\\s*\\n", "")
                                .lines()
                                .filter(NAMES_AN_IMAGE.asPredicate()),
                        build.arguments().values().stream(),
                        build.contexts().values().stream()
                                .filter(context -> !context.startsWith(Build.SERVICE_CONTEXT)))
                .flatMap(texts -> texts)
                .flatMap(DockerfileImages::words)
                .collect(Collectors.toSet());
        return names.stream()
                .filter(name -> words(repository(name)).allMatch(words::contains))
                .collect(Collectors.toSet());
    }

    /** The registry and the tag are left out, because a Dockerfile can omit them. */
    private static String repository(String name) {
        return name.substring(name.lastIndexOf('/') + 1).replaceFirst(":.*", "");
    }

    /** Names are compared word by word, because variables can supply a part, as in {@code FROM ${PROJECT}-base}. */
    private static Stream<String> words(String text) {
        return Stream.of(text.split("[^A-Za-z0-9]+"));
    }

    private static Optional<String> read(Build build) {
        if (Build.isRemote(build.context().value())) {
            return Optional.empty();
        }
        Path file = Path.of(build.context().value())
                .resolve(build.dockerfile().map(Located::value).orElse("Dockerfile"));
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
