package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.list;
import static io.stackctl.cli.flags.Flag.single;
import static io.stackctl.cli.flags.Flag.toggle;

import io.stackctl.spec.Privileges;
import java.util.List;
import java.util.Optional;

/** The flags for a container's privileges. */
final class PrivilegeFlags {
    private static final int MAX_OOM_SCORE = 1000;

    private PrivilegeFlags() {}

    static List<Flag> common() {
        return List.of(
                toggle(
                        "--read-only",
                        "Mount the container's root filesystem as read only",
                        (draft, on) -> draft.container.privileges.readOnlyRoot = on),
                list(
                        "--cap-add",
                        "CAPABILITY",
                        "Add Linux capabilities",
                        (draft, value) -> draft.container.privileges.capabilitiesToAdd.add(value)),
                list(
                        "--cap-drop",
                        "CAPABILITY",
                        "Drop Linux capabilities",
                        (draft, value) -> draft.container.privileges.capabilitiesToDrop.add(value)),
                single(
                        "--oom-score-adj",
                        "N",
                        "Tune host's OOM preferences (-1000 to 1000)",
                        (draft, value) -> draft.container.privileges.oomScoreAdjustment = parseOomScore(value)),
                single(
                        "--isolation",
                        "ISOLATION",
                        "Service container isolation mode",
                        (draft, value) -> draft.container.privileges.isolation = ProcessFlags.nonEmpty(value)),
                single("--credential-spec", "SPEC", "Credential spec for Windows nodes (not supported)", (_, _) -> {
                    throw new FlagException("credential specs are for Windows nodes, which are not supported");
                }));
    }

    static List<ListSetting> listSettings() {
        return List.of(
                new ListSetting(
                        "sysctl",
                        "KEY=VALUE",
                        "sysctl options",
                        (draft, value) -> {
                            var option = KeyValue.parseStrict(value);
                            draft.container.privileges.sysctls.put(option.key(), option.value());
                        },
                        "KEY",
                        (draft, key) -> draft.container.privileges.sysctls.remove(key)),
                new ListSetting(
                        "ulimit",
                        "NAME=SOFT[:HARD]",
                        "ulimit options",
                        (draft, value) -> {
                            var limit = ulimit(KeyValue.parseStrict(value));
                            draft.container.privileges.ulimits.put(limit.name(), limit);
                        },
                        "NAME",
                        (draft, name) -> draft.container.privileges.ulimits.remove(name)));
    }

    /** Zero is the engine's default, so it is stored as absent. */
    private static Optional<Integer> parseOomScore(String text) throws FlagException {
        if (!text.matches("-?\\d{1,4}") || Math.abs(Integer.parseInt(text)) > MAX_OOM_SCORE) {
            throw new FlagException("expected a whole number from -1000 to 1000");
        }
        return Optional.of(Integer.parseInt(text)).filter(score -> score != 0);
    }

    private static Privileges.Ulimit ulimit(KeyValue text) throws FlagException {
        var parts = text.value().split(":", 2);
        long soft = parseLimit(parts[0]);
        long hard = parts.length > 1 ? parseLimit(parts[1]) : soft;
        if (hard != -1 && (soft > hard || soft == -1)) {
            throw new FlagException("the soft limit must not exceed the hard limit");
        }
        return new Privileges.Ulimit(text.key(), soft, hard);
    }

    private static long parseLimit(String text) throws FlagException {
        return text.equals("-1") || text.equals("unlimited") ? -1 : Values.nonNegativeLong(text);
    }
}
