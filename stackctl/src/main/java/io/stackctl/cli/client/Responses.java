package io.stackctl.cli.client;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** A manager's responses, one record per request. */
public final class Responses {
    private Responses() {}

    /**
     * The result of an accepted deploy.
     *
     * @param stackRevision 0 if nothing changed and the stack has no revision yet
     * @param uncheckedServices services whose registry could not be checked for a newer image
     */
    public record DeployResult(
            Revision revision,
            long stackRevision,
            boolean changed,
            List<PlanStep> steps,
            List<String> warnings,
            List<String> uncheckedServices,
            List<DataLoss> dataLoss) {}

    /** The plan of a deploy. {@code warnings} and {@code uncheckedServices} are as in {@link DeployResult}. */
    public record Preview(
            StackPlan plan,
            List<String> warnings,
            List<String> uncheckedServices,
            SortedMap<String, String> unresolvedImages) {}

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
            List<String> uncheckedServices) {}

    /** The result of removing stacks. {@code notFound} lists the names that matched nothing. */
    public record RemoveStacksResult(Revision revision, List<String> notFound, List<RemovedObject> objects) {}

    /** A removed object. {@code kind} is service, network, secret or config. */
    public record RemovedObject(String stack, String kind, String name) {}

    /** A stack with the number of its services. */
    public record StackSummary(Stack stack, int services) {}

    /** A list of services. {@code notFound} lists the names and IDs that match no service. */
    public record Services(List<ServiceState> services, List<Node> nodes, List<String> notFound) {}

    /** A list of tasks. {@code specs} holds every spec that a listed task runs, including older specs. */
    public record Tasks(
            List<ServiceState> services, Map<SpecKey, ServiceSpec> specs, List<Node> nodes, List<String> notFound) {}

    /**
     * The result of creating a cluster. {@code node} is its first manager, {@code workerToken} is the join token for
     * workers, and {@code unlockKey} is empty without autolock.
     */
    public record InitResult(String node, SwarmClient.Token workerToken, String unlockKey) {
        /** Omits the secret keys. */
        @Override
        public String toString() {
            return "InitResult[" + node + "]";
        }
    }

    /**
     * A list of nodes. {@code leader} is empty if there is no leader; {@code unreachable} lists the managers that do not
     * respond to the leader. {@code grant} is what the caller may do; older managers report every caller as an admin.
     */
    public record Nodes(
            List<Node> nodes,
            String self,
            String leader,
            List<String> unreachable,
            List<String> needingRotation,
            Grant grant) {
        public Nodes(
                List<Node> nodes, String self, String leader, List<String> unreachable, List<String> needingRotation) {
            this(nodes, self, leader, unreachable, needingRotation, Grant.ADMIN);
        }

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

    /** The result of removing one object. {@code error} is the reason if it was not removed. */
    public record RemovalResult(String nameOrId, Optional<String> error) {}

    /** One line of a container's output, without its line break. */
    public record LoggedLine(String taskId, String serviceId, String nodeId, Instant at, boolean stderr, Bytes text) {}

    /**
     * The status of a daemon, whether or not it is in a cluster.
     *
     * @param commit the Git commit of its build; empty if unknown
     * @param maxLogFormat the highest Raft log format that it can read; 0 from older daemons
     * @param address the HOST:PORT at which other nodes reach this node
     * @param managerAddresses the manager addresses that it knows
     * @param swarm the swarm's settings; present only on a manager
     */
    public record DaemonStatus(
            String version,
            String commit,
            int maxLogFormat,
            boolean active,
            boolean locked,
            String problem,
            String nodeId,
            String clusterId,
            boolean manager,
            int managers,
            int nodes,
            String address,
            String hostname,
            Engine engine,
            String dataDirectory,
            long processId,
            Instant clusterCreatedAt,
            Revision revision,
            int taskHistory,
            boolean autolock,
            boolean rotatingRoot,
            List<String> managerAddresses,
            Optional<SwarmSettings> swarm) {}

    /**
     * The settings of a swarm.
     *
     * @param poolPrefix the prefix length of subnets allocated from the pools
     * @param snapshotEntries the number of Raft log entries after which a manager writes a snapshot
     * @param nodeDownAfter how long a node may be unresponsive before it is marked down
     * @param externalCas the addresses of the external CAs
     * @param poolSubnets the number of subnets in the pools; 0 from older managers
     * @param usedSubnets the number of those subnets that are in use
     * @param volumeFailover whether the tasks of a lost node are restarted on another node without their volumes' data;
     *     empty until all managers are new enough to track volume locations
     * @param logRotation empty until all managers are new enough to support the setting; the same applies to {@code
     *     imageCleanup}
     */
    public record SwarmSettings(
            List<String> addressPools,
            int poolPrefix,
            int snapshotEntries,
            int heartbeatTicks,
            int electionTicks,
            Duration nodeDownAfter,
            Duration certificateLifetime,
            List<String> externalCas,
            long poolSubnets,
            long usedSubnets,
            Optional<Boolean> volumeFailover,
            Optional<Boolean> logRotation,
            Optional<Boolean> imageCleanup) {}

    /** The status of the Docker Engine. {@code problem} is empty while the engine responds. */
    public record Engine(String socket, String version, String problem) {}
}
