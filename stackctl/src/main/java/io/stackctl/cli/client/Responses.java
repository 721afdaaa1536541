package io.stackctl.cli.client;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.outage.Downtime;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The responses that need decoding into domain values. Commands read all others as protobuf messages. */
public final class Responses {
    private Responses() {}

    /**
     * The result of an accepted deploy.
     *
     * @param stackRevision 0 if nothing changed and the stack has no revision yet
     * @param uncheckedServices services whose registry could not be checked for a newer image
     * @param downtime none if the deploy needed no rehearsal, or if the manager is too old for one
     */
    public record DeployResult(
            Revision revision,
            long stackRevision,
            boolean changed,
            List<PlanStep> steps,
            List<String> warnings,
            List<String> uncheckedServices,
            List<DataLoss> dataLoss,
            Downtime downtime) {
        public Expectation expectation() {
            return new Expectation(
                    revision, stackRevision, changed, steps, uncheckedServices, false, changed && steps.isEmpty());
        }
    }

    /** A rollback that has begun. Managers up to version 1.4 send no {@code rehearsed} plan. */
    public record RollbackResult(DeployResult started, Optional<Preview> rehearsed, Optional<Remainder> remainder) {
        /** The services that stay on the release, and the lines that say how to roll them back. */
        public record Remainder(String reason, List<String> advice) {}

        /** Only the rehearsed steps say whether a lack of room overrides start-first. */
        public Expectation expectation() {
            Expectation planned = started.expectation();
            List<PlanStep> steps =
                    rehearsed.map(preview -> preview.plan().steps()).orElse(planned.steps());
            return new Expectation(
                    planned.revision(),
                    planned.stackRevision(),
                    planned.changed(),
                    steps,
                    planned.uncheckedServices(),
                    /* rollback= */ true,
                    planned.planUnknown());
        }
    }

    /**
     * The plan of a deploy. {@code warnings} and {@code uncheckedServices} are as in {@link DeployResult}.
     *
     * @param failure why the deploy would fail although it has a plan; only {@link RevisionClient#checkDeploy} reports it
     */
    public record Preview(
            StackPlan plan,
            List<String> warnings,
            List<String> uncheckedServices,
            SortedMap<String, String> unresolvedImages,
            Optional<Forecast> forecast,
            Downtime downtime,
            Optional<String> failure) {
        /** Fails as the deploy would if there is a {@link #failure}. */
        public void requireNoFailure() throws ClusterException {
            if (failure.isPresent()) {
                throw new ClusterException(
                        ClusterException.Reason.REFUSED, "nothing was changed: " + failure.get(), List.of());
            }
        }
    }

    /**
     * The result of creating or updating a service.
     *
     * @param version the spec version that the service is converging to
     * @param uncheckedServices as in {@link DeployResult}
     */
    public record ServiceChangeResult(
            Revision revision,
            String id,
            String name,
            long version,
            boolean changed,
            List<PlanStep> steps,
            List<String> warnings,
            List<String> uncheckedServices) {
        /** The service's version takes the place of the stack revision. */
        public Expectation expectation() {
            return new Expectation(revision, version, changed, steps, uncheckedServices, false, false);
        }
    }

    /** A stack with the number of its services. */
    public record StackSummary(Stack stack, int services) {}

    /** A list of services. {@code notFound} lists the names and IDs that match no service. */
    public record Services(List<ServiceState> services, List<Node> nodes, List<String> notFound) {}

    /**
     * A list of tasks.
     *
     * @param specs every spec that a listed task runs, including older specs
     * @param pinnedVolumes the volumes that tasks never leave behind
     */
    public record Tasks(
            List<ServiceState> services,
            Map<SpecKey, ServiceSpec> specs,
            List<Node> nodes,
            List<String> notFound,
            Set<String> pinnedVolumes) {}

    /**
     * A list of nodes. {@code leader} is empty if there is no leader; {@code unreachable} lists the managers that do not
     * respond to the leader. {@code grant} is what the caller may do.
     */
    public record Nodes(
            List<Node> nodes,
            String self,
            String leader,
            List<String> unreachable,
            List<String> needingRotation,
            Grant grant) {

        public boolean isReachable(Node manager) {
            return !unreachable.contains(manager.id().value());
        }
    }

    /**
     * A secret or config.
     *
     * @param content a config's content; empty for a secret, because managers never return secret contents
     * @param usedBy the names of the services that use it
     */
    public record StoredContent(
            String id,
            String name,
            Optional<String> stackName,
            SortedMap<String, String> labels,
            String version,
            Instant createdAt,
            Bytes content,
            List<String> usedBy) {}

    /** A list of secrets or configs. {@code notFound} lists the names and IDs that match none. */
    public record Contents(List<StoredContent> contents, List<String> notFound) {}

    /** One line of a container's output, without its line break. */
    public record LoggedLine(String taskId, String serviceId, String nodeId, Instant at, boolean stderr, Bytes text) {}
}
