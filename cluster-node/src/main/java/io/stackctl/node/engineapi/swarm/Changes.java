package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What clients have done to the cluster, by whichever manager leads. Each call ends when it is done, or refuses with the reason. */
public interface Changes {
    /**
     * Makes a service; gives its id.
     *
     * @param login to the registry of its image, as the client sent it
     * @param stack that is deployed with it, call by call; here and below
     */
    String createService(ServiceSpec spec, Optional<String> login, Optional<String> stack)
            throws ApiException, InterruptedException;

    /** {@code version}: of the spec that this one was made from. {@code start}: the service starts again if it was stopped.
     *
     * @return warnings for the client
     */
    List<String> updateService(
            String id, long version, ServiceSpec spec, boolean start, Optional<String> login, Optional<String> stack)
            throws ApiException, InterruptedException;

    /** Returns warnings for the client. */
    List<String> rollbackService(String id) throws ApiException, InterruptedException;

    void removeService(String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** {@code kind}: a secret or a config; gives its id. */
    String createContent(
            ObjectKind kind, String name, SortedMap<String, String> labels, Bytes content, Optional<String> templating)
            throws ApiException, InterruptedException;

    /** {@code labels}: in the place of those that it has. */
    void labelContent(ObjectKind kind, String id, SortedMap<String, String> labels)
            throws ApiException, InterruptedException;

    void removeContent(ObjectKind kind, String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** Gives its id. */
    String createNetwork(NetworkSpec spec) throws ApiException, InterruptedException;

    void removeNetwork(String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** {@code labels}: in the place of those that it has. */
    void updateNode(Node node, Node.Role role, Node.Availability availability, SortedMap<String, String> labels)
            throws ApiException, InterruptedException;

    void removeNode(String id, boolean force) throws ApiException, InterruptedException;
}
