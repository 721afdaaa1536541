package io.stackctl.cluster;

import java.util.List;

/**
 * A deploy or a removal that commands with an earlier start must not undo. It is stored apart from the stack, because a deploy that
 * changes nothing has no revision, and a removal leaves no stack.
 *
 * @param services the full names of the services that a deploy included
 * @param skipped the full names of the services that its files define, but that it left as they were
 */
public record AcceptedCommand(
        String stack, CommandStart start, Kind kind, List<String> services, List<String> skipped) {
    /** What the command did to the services that it neither included nor skipped. */
    public enum Kind {
        DEPLOY,
        PRUNING_DEPLOY,
        REMOVAL
    }

    public AcceptedCommand {
        services = List.copyOf(services);
        skipped = List.copyOf(skipped);
    }

    public static AcceptedCommand removal(String stack, CommandStart start) {
        return new AcceptedCommand(stack, start, Kind.REMOVAL, List.of(), List.of());
    }

    public String key() {
        return stack + "/" + start.revision() + "." + start.term() + "." + start.count();
    }
}
