package io.stackctl.cluster;

/** The features that need a newer manager, agent or client, each with the log format that added it. A feature is deleted, with its checks, once {@link #MINIMUM_FORMAT} has it. */
public enum Feature {
    /** A project's task starts its predecessor's container again. */
    KEPT_CONTAINERS(15),

    /** Nodes report which mounts their tasks have not written, and the cluster remembers where replicas have files. */
    OBSERVED_STORAGE(15),

    /** The cluster remembers the files of each stack, and the differences between its deploys that were accepted. */
    DEPLOY_RECORDS(15),

    /** The cluster remembers the consent to leave a service stopped. */
    CONFIRMED_STOPS(15);

    /** The format of 2.0.0, the oldest release whose daemons and CLIs work with this one. Data of every earlier format still opens. */
    public static final int MINIMUM_FORMAT = 14;

    private final int format;

    Feature(int format) {
        this.format = format;
    }

    public int format() {
        return format;
    }

    /** Whether a cluster or peer with this format has the feature. False for 0: a node that has not described itself. */
    public boolean existsIn(int logFormat) {
        return logFormat >= format;
    }

    /** Whether the cluster and the node both have the feature. */
    public boolean existsOn(ClusterState state, NodeId node) {
        return existsIn(state.settings().format())
                && state.nodes()
                        .get(node)
                        .filter(found -> existsIn(found.description().maxLogFormat()))
                        .isPresent();
    }
}
