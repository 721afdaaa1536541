package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FailureAction;
import io.stackctl.plan.StackPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Words what a failure of a planned release would do. Services with the same action and reason share a line. */
final class FailureActionText {
    private static final int MAX_NAMED = 10;

    private FailureActionText() {}

    static List<String> lines(StackPlan plan) {
        String prefix = plan.stack() + "_";
        var groups = new LinkedHashMap<String, List<String>>();
        for (FailureAction action : plan.failureActions()) {
            String name = action.service().startsWith(prefix)
                    ? action.service().substring(prefix.length())
                    : action.service();
            groups.computeIfAbsent(template(action), _ -> new ArrayList<>()).add(name);
        }
        return groups.entrySet().stream()
                .map(group -> "On failure: " + group.getKey().formatted(names(group.getValue())))
                .toList();
    }

    private static String template(FailureAction action) {
        String verb = switch (action.action()) {
            case ROLLBACK -> "roll back %s";
            case PAUSE -> "pause %s";
            case CONTINUE -> "continue with %s";
        };
        return switch (action.reason()) {
            case OPTION -> verb + " (--on-failure)";
            case FILE -> verb + " (failure_action)";
            case DEFAULT -> verb + " (the default)";
            case DATA ->
                "keep the new image of %s once it has written to the data, which it may upgrade; x-concurrent: true on the mount allows the old one";
            case RUNS_ONCE -> "do not run the old version of %s (the default for jobs and migrations)";
        };
    }

    private static String names(List<String> names) {
        int omitted = Math.max(0, names.size() - MAX_NAMED);
        return String.join(", ", names.subList(0, names.size() - omitted))
                + (omitted > 0 ? " and " + omitted + " more" : "");
    }
}
