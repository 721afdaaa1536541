package io.stackctl.cli.flags;

import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** All flags that edit a service, in the order in which they are applied: removals before additions. */
public final class ServiceFlags {
    private ServiceFlags() {}

    /** Returns the flags of {@code service create}. */
    public static List<Flag> createFlags() {
        var flags = new ArrayList<Flag>(ProcessFlags.createFlags());
        flags.add(ModeFlags.mode());
        flags.addAll(common());
        listSettings().map(ListSetting::createFlag).forEach(flags::add);
        return flags;
    }

    /** Returns the flags of {@code service update}. */
    public static List<Flag> updateFlags() {
        var flags = new ArrayList<Flag>(ProcessFlags.updateFlags());
        flags.addAll(common());
        listSettings().map(ListSetting::updateFlags).forEach(flags::addAll);
        return flags;
    }

    private static List<Flag> common() {
        return Stream.of(
                        ProcessFlags.common(),
                        HealthFlags.common(),
                        ModeFlags.common(),
                        ResourceFlags.common(),
                        RestartFlags.common(),
                        RolloutFlags.of("update", "an update", draft -> draft.update),
                        RolloutFlags.of("rollback", "a rollback", draft -> draft.rollback),
                        PrivilegeFlags.common(),
                        NetworkFlags.common())
                .flatMap(List::stream)
                .toList();
    }

    private static Stream<ListSetting> listSettings() {
        return Stream.of(
                        ProcessFlags.listSettings(),
                        DnsFlags.listSettings(),
                        FileFlags.listSettings(),
                        PlacementFlags.listSettings(),
                        ResourceFlags.listSettings(),
                        PrivilegeFlags.listSettings(),
                        NetworkFlags.listSettings())
                .flatMap(List::stream);
    }

    /**
     * Returns the spec with the given flags applied.
     *
     * @param valuesOf returns a flag's values, or none if the flag was not given
     * @param userEnvironment the user's environment, for {@code --env NAME}
     */
    public static ServiceSpec applyAll(
            ServiceSpec spec,
            List<Flag> flags,
            Function<Flag, List<String>> valuesOf,
            Map<String, String> userEnvironment)
            throws FlagException {
        var draft = new ServiceDraft(spec, userEnvironment);
        for (var flag : flags) {
            var values = valuesOf.apply(flag);
            boolean lastWins = flag.kind() != Flag.Kind.LIST && values.size() > 1;
            for (var value : lastWins ? List.of(values.getLast()) : values) {
                apply(flag, draft, value);
            }
        }
        var edited = draft.spec();
        boolean hasRolloutFlags = flags.stream()
                .filter(flag -> !valuesOf.apply(flag).isEmpty())
                .map(flag -> flag.names().getFirst())
                .anyMatch(name -> name.startsWith("--update-") || name.startsWith("--rollback-"));
        if (hasRolloutFlags && edited.mode().job()) {
            throw new FlagException("update and rollback configuration is not supported for jobs");
        }
        SpecCheck.check(edited, spec);
        return edited;
    }

    private static void apply(Flag flag, ServiceDraft draft, String value) throws FlagException {
        try {
            flag.edit().apply(draft, value);
        } catch (FlagException invalid) {
            throw new FlagException("invalid argument \"" + value + "\" for \""
                    + flag.names().getFirst() + "\" flag: " + invalid.getMessage());
        }
    }
}
