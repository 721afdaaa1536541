package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.list;
import static io.stackctl.cli.flags.Flag.single;
import static io.stackctl.cli.flags.Flag.toggle;

import io.stackctl.compose.EnvFile;
import io.stackctl.compose.ShellWords;
import io.stackctl.compose.model.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The flags for a container's process: image, command, environment and labels. */
final class ProcessFlags {
    private static final String IMAGE_LABEL = "com.docker.stack.image";

    private ProcessFlags() {}

    static List<Flag> createFlags() {
        return List.of(list("--env-file", "FILE", "Read in a file of environment variables", ProcessFlags::envFile));
    }

    static List<Flag> updateFlags() {
        return List.of(
                single("--image", "IMAGE", "Service image tag", ProcessFlags::image),
                single(
                        "--args",
                        "COMMAND",
                        "Service command args",
                        (draft, value) -> draft.container.arguments = splitWords(value)),
                toggle(
                        "--force",
                        "Force update even if no changes require it",
                        (draft, on) -> draft.forceUpdate += on ? 1 : 0));
    }

    static List<Flag> common() {
        return List.of(
                single(
                        "--entrypoint",
                        "COMMAND",
                        "Overwrite the default ENTRYPOINT of the image",
                        (draft, value) -> draft.container.entrypoint = splitWords(value)),
                single(
                                "--user",
                                "USER",
                                "Username or UID (format: <name|uid>[:<group|gid>])",
                                (draft, value) -> draft.container.user = nonEmpty(value))
                        .alias("-u"),
                single(
                                "--workdir",
                                "DIRECTORY",
                                "Working directory inside the container",
                                (draft, value) -> draft.container.workingDirectory = nonEmpty(value))
                        .alias("-w"),
                toggle("--tty", "Allocate a pseudo-TTY", (draft, on) -> draft.container.tty = on)
                        .alias("-t"),
                toggle(
                        "--init",
                        "Use an init inside each service container to forward signals and reap processes",
                        (draft, on) -> draft.container.init = Optional.of(on)),
                single(
                        "--stop-signal",
                        "SIGNAL",
                        "Signal to stop the container",
                        (draft, value) -> draft.container.stopSignal = nonEmpty(value)),
                single(
                        "--stop-grace-period",
                        "DURATION",
                        "Time to wait before force killing a container (ns|us|ms|s|m|h) (default: 10s)",
                        (draft, value) -> draft.container.stopGrace = Values.duration(value)),
                single(
                        "--log-driver",
                        "DRIVER",
                        "Logging driver for service",
                        (draft, value) -> draft.container.logDriver = value),
                list("--log-opt", "KEY=VALUE", "Logging driver options", (draft, value) -> {
                    var option = KeyValue.parseStrict(value);
                    draft.container.logOptions.put(option.key(), option.value());
                }));
    }

    static List<ListSetting> listSettings() {
        return List.of(
                new ListSetting(
                        "env",
                        "-e",
                        "NAME=VALUE",
                        "environment variables",
                        ProcessFlags::variable,
                        "NAME",
                        (draft, name) -> draft.container.environment.remove(name)),
                labels("label", "-l", "service labels", draft -> draft.labels),
                labels("container-label", "", "container labels", draft -> draft.container.labels),
                new ListSetting(
                        "group",
                        "GROUP",
                        "supplementary user groups of the container",
                        (draft, group) -> {
                            if (!draft.container.groups.contains(group)) {
                                draft.container.groups.add(group);
                            }
                        },
                        "GROUP",
                        (draft, group) -> draft.container.groups.remove(group)));
    }

    /** Selects the service labels or the container labels. */
    private interface Labels {
        SortedMap<String, String> of(ServiceDraft draft);
    }

    private static ListSetting labels(String name, String shortName, String noun, Labels labels) {
        return new ListSetting(
                name,
                shortName,
                "KEY=VALUE",
                noun,
                (draft, value) -> {
                    var label = KeyValue.of(value);
                    labels.of(draft).put(label.key(), label.value());
                },
                "KEY",
                (draft, key) -> labels.of(draft).remove(key));
    }

    /** Sets the image. For a service in a stack, also updates the label that records the image as the user wrote it. */
    private static void image(ServiceDraft draft, String text) throws FlagException {
        draft.container.image = reference(text);
        draft.labels.computeIfPresent(IMAGE_LABEL, (_, _) -> text);
    }

    /** Returns the reference with a tag. */
    static String reference(String text) throws FlagException {
        return ImageReference.parse(text)
                .map(ImageReference::withTag)
                .orElseThrow(() -> new FlagException("\"" + text + "\" is not a valid repository/tag"));
    }

    private static void variable(ServiceDraft draft, String text) throws FlagException {
        if (text.isEmpty() || text.startsWith("=")) {
            throw new FlagException("invalid environment variable: expected NAME=value");
        }
        boolean inherited = !text.contains("=") && draft.userEnvironment.containsKey(text);
        draft.container.setVariable(inherited ? text + "=" + draft.userEnvironment.get(text) : text);
    }

    /**
     * Reads variables from a file. A name without a value takes its value from the user's environment, if it is set
     * there.
     */
    private static void envFile(ServiceDraft draft, String path) throws FlagException {
        switch (EnvFile.parse(read(path))) {
            case EnvFile.Invalid(var line, var reason) ->
                throw new FlagException("line " + line + ": " + reason.replace('`', '\''));
            case EnvFile.Parsed(var lines) ->
                lines.forEach(line -> line.value()
                        .or(() -> Optional.ofNullable(draft.userEnvironment.get(line.name())))
                        .ifPresent(value -> draft.container.setVariable(line.name() + "=" + value)));
        }
    }

    private static byte[] read(String path) throws FlagException {
        try {
            return Files.readAllBytes(Path.of(path));
        } catch (IOException | InvalidPathException failure) {
            throw new FlagException("cannot read the file");
        }
    }

    private static List<String> splitWords(String text) throws FlagException {
        return ShellWords.split(text).orElseThrow(() -> new FlagException("unterminated quote"));
    }

    /** An empty string clears the setting. */
    static Optional<String> nonEmpty(String value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(value);
    }
}
