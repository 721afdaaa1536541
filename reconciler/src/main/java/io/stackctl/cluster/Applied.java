package io.stackctl.cluster;

/** The result of applying a transaction to a state. */
public sealed interface Applied {
    record Ok(ClusterState state) implements Applied {}

    /**
     * The transaction was computed from a different revision, so the state is unchanged. All replicas get the same
     * result.
     */
    record Stale(Revision expected, Revision actual) implements Applied {}
}
