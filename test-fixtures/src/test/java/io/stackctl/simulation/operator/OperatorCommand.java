package io.stackctl.simulation.operator;

import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.ServiceOperations.Operation;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** One step of an operator's script. Steps refer to objects by name, so a script stays valid when others are left out. */
public sealed interface OperatorCommand {
    record Wait(int millis) implements OperatorCommand {}

    /** {@code canary}: 0 for none. {@code reviewed}: runs {@code diff} first, and passes its id as {@code --plan}. */
    record Deploy(
            StackFile file,
            boolean prune,
            int canary,
            Optional<OnFailure> onFailure,
            boolean reviewed,
            boolean allowPending,
            int keep,
            List<String> skipped,
            boolean up)
            implements OperatorCommand {
        public Deploy(
                StackFile file,
                boolean prune,
                int canary,
                Optional<OnFailure> onFailure,
                boolean reviewed,
                boolean allowPending,
                int keep) {
            this(file, prune, canary, onFailure, reviewed, allowPending, keep, List.of(), false);
        }

        /** Also starts the file's stopped services. */
        public Deploy asUp() {
            return new Deploy(file, prune, canary, onFailure, reviewed, allowPending, keep, skipped, true);
        }

        /** Leaves a service of the file out, as an inactive profile or {@code --service} does. */
        public Deploy skipping(String service) {
            var services = new TreeMap<>(file.services());
            services.remove(service);
            var rest = new StackFile(file.stack(), services, file.password(), file.internal());
            return new Deploy(
                    rest,
                    prune,
                    canary,
                    onFailure,
                    reviewed,
                    allowPending,
                    keep,
                    List.of(file.stack() + "_" + service),
                    up);
        }
    }

    /** {@code docker stack deploy}: one call for each object. */
    record DockerDeploy(StackFile file, boolean prune) implements OperatorCommand {}

    record Abort(String stack) implements OperatorCommand {}

    /** {@code to}: 0 for the default. */
    record Rollback(String stack, int to) implements OperatorCommand {
        /** Stands for {@code --to previous}. */
        public static final int PREVIOUS = -1;
    }

    /** {@code service}: empty for the whole stack. */
    record Operate(Operation operation, String stack, String service) implements OperatorCommand {}

    record Scale(String stack, String service, int replicas) implements OperatorCommand {}

    /** {@code port}: 0 keeps the ports. */
    record Update(String stack, String service, String image, int port) implements OperatorCommand {}

    record RollbackService(String stack, String service) implements OperatorCommand {}

    record RemoveService(String stack, String service, boolean docker) implements OperatorCommand {}

    record Run(String stack, String service, String behavior) implements OperatorCommand {}

    record RemoveStack(String stack, boolean docker) implements OperatorCommand {}

    /** Creates a network, secret or config that files declare as external. */
    record CreateObject(ObjectKind kind, String name) implements OperatorCommand {}

    record RemoveObject(ObjectKind kind, String name) implements OperatorCommand {}

    record Drain(int node, boolean drain) implements OperatorCommand {}

    /** The node is unreachable and marked down for the given time. */
    record NodeDown(int node, int seconds) implements OperatorCommand {}

    record Rebalance() implements OperatorCommand {}

    /** {@code interrupted}: whatever drives the move dies after it has begun. */
    record MoveVolume(String volume, int node, boolean interrupted) implements OperatorCommand {}

    record Backup(String stack) implements OperatorCommand {}

    /** {@code node}: negative to let the cluster choose. {@code interrupted}: the leader is lost after the first swap. */
    record Restore(String target, int node, boolean interrupted) implements OperatorCommand {}

    record PromoteVolume(String volume, boolean force) implements OperatorCommand {}

    /** Like {@link NodeDown}, for the node that has the volume or, with {@code standby}, its standby. */
    record VolumeNodeDown(String volume, boolean standby, int seconds) implements OperatorCommand {}

    record ForgetVolume(String volume) implements OperatorCommand {}

    /** Creates a volume with data on one node, outside the cluster. */
    record CreateVolume(String volume, int node) implements OperatorCommand {}

    /** The volume's current copy disappears from its engine. */
    record LoseVolume(String volume) implements OperatorCommand {}

    /** A node without a copy of the volume gets shared storage of the same name. */
    record CreateSharedNamesake(String volume) implements OperatorCommand {}

    record VolumeFailover(boolean enabled) implements OperatorCommand {}

    /** A request of a client with the deploy role. */
    record Scoped(ScopedClient.Call call) implements OperatorCommand {}

    record ChangeLeader() implements OperatorCommand {}

    /** Injects faults for the given time. */
    record Faults(int seconds) implements OperatorCommand {}
}
