package io.stackctl.cli.flags;

import io.stackctl.spec.Constraint;
import java.util.Comparator;
import java.util.List;

/** The flags for placement constraints and preferences. */
final class PlacementFlags {
    private PlacementFlags() {}

    static List<ListSetting> listSettings() {
        return List.of(
                new ListSetting(
                                "constraint",
                                "CONSTRAINT",
                                "placement constraints",
                                (draft, value) -> {
                                    var constraint = constraint(value);
                                    if (!draft.constraints.contains(constraint)) {
                                        draft.constraints.add(constraint);
                                        draft.constraints.sort(Comparator.comparing(Constraint::toString));
                                    }
                                },
                                "CONSTRAINT",
                                (draft, value) -> draft.constraints.remove(constraint(value)))
                        .withExample("node.labels.zone==a"),
                new ListSetting(
                                "placement-pref",
                                "PREFERENCE",
                                "placement preferences",
                                (draft, value) -> draft.preferences.add(spread(value)),
                                "PREFERENCE",
                                (draft, value) -> draft.preferences.remove(spread(value)))
                        .withExample("spread=node.labels.zone"));
    }

    private static Constraint constraint(String text) throws FlagException {
        return switch (Constraint.parse(text)) {
            case Constraint.Parsed.Valid(var constraint) -> constraint;
            case Constraint.Parsed.Invalid(var reason) ->
                throw new FlagException(reason + "; expected a constraint such as node.labels.zone==a");
        };
    }

    private static String spread(String text) throws FlagException {
        var preference = KeyValue.of(text);
        if (!preference.key().equals("spread") || preference.value().isEmpty()) {
            throw new FlagException(
                    "unsupported placement preference (only spread is supported): expected a value such as "
                            + "spread=node.labels.zone");
        }
        return preference.value();
    }
}
