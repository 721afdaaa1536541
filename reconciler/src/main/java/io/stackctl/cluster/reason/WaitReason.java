package io.stackctl.cluster.reason;

import io.stackctl.spec.ServiceSpec.Dependencies.Condition;

/** Why a task is not scheduled, or may not start. */
public sealed interface WaitReason {

    /** The scheduler has not tried to place the task yet. */
    record RestartDelay() implements WaitReason {}

    /** No node passes the scheduler's filters, or can run the task together with its co-located services. */
    record Unschedulable(String explanation) implements WaitReason {}

    /** An address or a published port cannot be allocated. */
    record Network(String explanation) implements WaitReason {}

    /** The data of a node-local volume is not available on a node that can run the task. */
    record Volume(Advice advice, boolean inProgress) implements WaitReason {
        /** For a wait that no transfer is about to end. */
        public Volume(Advice advice) {
            this(advice, false);
        }
    }

    /** A node-local volume is being restored from a backup. */
    record Restore(String volume, Advice advice) implements WaitReason {}

    /** A {@code depends_on} condition is not met. {@code service} is the name in the compose file. */
    record Dependency(String service, Condition condition) implements WaitReason {}

    /** Another service, {@code writer}, has to hand over the storage first. */
    record Storage(String storage, String writer) implements WaitReason {}

    /** The service whose Linux namespaces the task joins has no joinable task on the node. */
    record NamespaceOwner(String service) implements WaitReason {}

    /** An older task of the slot may still run on a lost node. If it is unstoppable, its lease never expires. */
    record LeaseHolder(String taskId, String nodeId, boolean unstoppable) implements WaitReason {}

    /** The task's node went down during a rollout, and the task cannot move to another. */
    record NodeDown() implements WaitReason {}

    /** A stored sentence of an early release that matches no known reason. No decision depends on it. */
    record Other(String sentence) implements WaitReason {}

    /** The text for users. */
    default String text() {
        return switch (this) {
            case RestartDelay _ -> "waiting for the restart delay";
            case Unschedulable(var explanation) -> explanation;
            case Network(var explanation) -> explanation;
            case Volume(var advice, var _) -> "waiting for its data: " + advice.text();
            case Restore(var _, var advice) -> new Volume(advice).text();
            case Dependency(var service, var condition) -> "depends_on " + service + ": " + composeName(condition);
            case Storage(var storage, var writer) ->
                "waiting for exclusive use of " + storage + ", which service " + writer + " writes";
            case NamespaceOwner(var service) ->
                "waiting to join the namespaces of " + service + ", which needs one running task on this node";
            case LeaseHolder holder -> describe(holder);
            case NodeDown _ -> "waiting for its node to return";
            case Other(var sentence) -> sentence;
        };
    }

    private static String describe(LeaseHolder holder) {
        String start = "task " + holder.taskId() + " may still run on node " + holder.nodeId();
        if (holder.unstoppable()) {
            return start + ", which could not stop its container; restart the node, or remove it from the cluster"
                    + " if it is powered off";
        }
        return start + " until its lease expires";
    }

    private static String composeName(Condition condition) {
        return switch (condition) {
            case STARTED -> "service_started";
            case HEALTHY -> "service_healthy";
            case COMPLETED -> "service_completed_successfully";
        };
    }
}
