package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The changes that clients can request from the leader. Each call blocks until the change is applied, or throws with
 * the reason.
 */
public interface Changes {
    /** The ID of a new service, and the warnings for the client. */
    record CreatedService(String id, List<String> warnings) {}

    /**
     * Creates a service and returns its ID.
     *
     * @param credentials the registry credentials for its image, as the client sent them
     * @param stack the stack that is being deployed one API call at a time; the same applies to the methods below
     */
    CreatedService createService(ServiceSpec spec, Optional<String> credentials, Optional<String> stack)
            throws ApiException, InterruptedException;

    /**
     * Updates a service.
     *
     * @param version the version of the spec that the new spec is based on
     * @param start whether to start the service if it is stopped
     * @return warnings for the client
     */
    List<String> updateService(
            String id,
            long version,
            ServiceSpec spec,
            boolean start,
            Optional<String> credentials,
            Optional<String> stack)
            throws ApiException, InterruptedException;

    /** Returns warnings for the client. */
    List<String> rollbackService(String id) throws ApiException, InterruptedException;

    /** Starts the ended tasks of a project's service. */
    void startService(String id) throws ApiException, InterruptedException;

    void removeService(String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** Creates a secret or config, depending on {@code kind}, and returns its ID. */
    String createContent(
            ObjectKind kind, String name, SortedMap<String, String> labels, Bytes content, Optional<String> templating)
            throws ApiException, InterruptedException;

    /** Replaces all labels of a secret or config. */
    void labelContent(ObjectKind kind, String id, SortedMap<String, String> labels)
            throws ApiException, InterruptedException;

    void removeContent(ObjectKind kind, String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** Creates a network and returns its ID. */
    String createNetwork(NetworkSpec spec) throws ApiException, InterruptedException;

    void removeNetwork(String id, Optional<String> stack) throws ApiException, InterruptedException;

    /** Updates a node. {@code labels} replaces all existing labels. */
    void updateNode(Node node, Node.Role role, Node.Availability availability, SortedMap<String, String> labels)
            throws ApiException, InterruptedException;

    void removeNode(String id, boolean force) throws ApiException, InterruptedException;
}
