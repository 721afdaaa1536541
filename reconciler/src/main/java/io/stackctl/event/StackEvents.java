package io.stackctl.event;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.event.ClusterEvents.Scope;

/** Derives the events of a stack: deploys and their outcomes. */
final class StackEvents {
    private StackEvents() {}

    static void detect(ClusterEvents events, StackId id) {
        var previous = events.before().stacks().get(id);
        var current = events.after().stacks().get(id);
        if (current.isEmpty()) {
            previous.ifPresent(removed -> emit(events, removed, "remove", "including all of its resources"));
            return;
        }
        var stack = current.get();
        if (stack.removing() && !previous.map(Stack::removing).orElse(false)) {
            emit(events, stack, "removing", "");
        }
        if (stack.current().isEmpty()) {
            return;
        }
        var revision = stack.current().get();
        var old = previous.flatMap(Stack::current).filter(before -> before.number() == revision.number());
        if (old.isEmpty()) {
            // A failure and the revision that rolls it back arrive in one transaction.
            previous.flatMap(Stack::current)
                    .filter(before -> before.result() != StackRevision.Result.FAILED)
                    .filter(before -> stack.revisions().stream()
                            .anyMatch(updated -> updated.number() == before.number()
                                    && updated.result() == StackRevision.Result.FAILED))
                    .ifPresent(failed -> emit(
                            events,
                            stack,
                            ClusterEvents.lowerCase(StackRevision.Result.FAILED),
                            "revision " + failed.number()));
            emit(events, stack, "deploy", deployMessage(revision));
        }
        boolean ended = old.isEmpty() || old.get().result() != revision.result();
        if (ended && revision.result() != StackRevision.Result.ROLLING) {
            emit(events, stack, ClusterEvents.lowerCase(revision.result()), "revision " + revision.number());
        }
    }

    private static String deployMessage(StackRevision revision) {
        return "revision " + revision.number()
                + revision.restores().map(older -> ", rollback to " + older).orElse("")
                + (revision.author().isEmpty() ? "" : ", by " + revision.author())
                + revision.gitRevision().map(commit -> ", git " + commit).orElse("")
                + (revision.message().isEmpty() ? "" : ": " + revision.message());
    }

    private static void emit(ClusterEvents events, Stack stack, String action, String message) {
        events.add(Kind.STACK, action, stack.id().value(), stack.name(), new Scope(stack.name(), "", ""), message);
    }
}
