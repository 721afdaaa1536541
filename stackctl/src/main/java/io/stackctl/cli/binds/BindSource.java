package io.stackctl.cli.binds;

import io.stackctl.compose.model.Mount;
import io.stackctl.yaml.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A source path with all bind mounts of it. They are all deployed the same way, so that a service that reads a
 * directory sees what another writes.
 *
 * @param name the path as used in messages and in config and volume names: relative to the project directory or to
 *     {@code ~}, if the compose file wrote it that way
 */
record BindSource(Path path, String name, Origin origin, List<Mount> mounts) {
    /** What the path in the compose file is relative to. */
    enum Origin {
        PROJECT,
        HOME,
        ABSOLUTE
    }

    boolean writable() {
        return mounts.stream().anyMatch(mount -> !mount.readOnly());
    }

    /** Whether Compose would create the path if it were missing. */
    boolean isCreatedIfMissing() {
        return mounts.stream()
                .anyMatch(mount -> mount.options()
                        .bind()
                        .filter(Mount.BindOptions::createSource)
                        .isPresent());
    }

    Span span() {
        return mounts.getFirst().span();
    }

    boolean contains(BindSource other) {
        return other.path.startsWith(path) && !other.path.equals(path);
    }

    BindSource withMounts(List<Mount> others) {
        return new BindSource(path, name, origin, others);
    }

    /** Whether any mount has this value of {@code x-bind}. */
    boolean hasExplicitBindMode(String value) {
        return mounts.stream()
                .flatMap(mount -> mount.project().flatMap(Mount.ProjectBind::choice).stream())
                .anyMatch(choice -> choice.value().equals(value));
    }

    /** The value of {@code x-bind}. */
    Optional<String> explicitBindMode() throws BindProblem {
        var choices = mounts.stream()
                .flatMap(mount -> mount.project().flatMap(Mount.ProjectBind::choice).stream())
                .map(choice -> choice.value())
                .distinct()
                .toList();
        if (choices.size() > 1) {
            throw BindProblem.invalid(
                    "`" + name + "` is bound with `x-bind: " + choices.get(0) + "` and with `x-bind: " + choices.get(1)
                            + "`",
                    "use one value for all binds of a path");
        }
        return choices.stream().findFirst();
    }
}
