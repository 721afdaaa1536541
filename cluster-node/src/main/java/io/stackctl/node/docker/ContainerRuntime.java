package io.stackctl.node.docker;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.limits.LogLimits;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A container engine, reduced to what running tasks needs. Calls block; each may be used from any thread. Containers
 * are found by the engine's id or by name. "Ours" are the objects whose labels carry the runtime's {@link Owner}.
 */
public interface ContainerRuntime extends AutoCloseable {
    /** What the engine and its machine are. */
    EngineDescription describe() throws RuntimeFailure;

    /**
     * Who owns the files of the node that containers see as theirs.
     *
     * @throws RuntimeFailure also when the engine does not say: {@link RuntimeFailure.Kind#REFUSED}
     */
    default FileOwners fileOwners() throws RuntimeFailure {
        return FileOwners.SAME;
    }

    /** What the engine, or else its machine, is set to. */
    default ResolverDefaults resolverDefaults() throws RuntimeFailure {
        return ResolverDefaults.NONE;
    }

    /** The name servers that the engine was last seen to be set to; empty where the machine's count. Does not block. */
    default List<InetAddress> nameServers() {
        return List.of();
    }

    /** The image that is there under a name, a name with digest, or an id. */
    Optional<LocalImage> image(String reference) throws RuntimeFailure;

    /** Whether there is one. */
    default boolean hasImage(String reference) throws RuntimeFailure {
        return image(reference).isPresent();
    }

    /**
     * What the image's registry has under that name now; empty for the id of an image, which no registry knows.
     *
     * @throws RuntimeFailure the registry does not say; {@link RuntimeFailure.Kind#LOGIN} where it wants a login, or another one
     */
    Optional<RegistryImage> lookUp(String reference, Optional<RegistryLogin> login) throws RuntimeFailure;

    /** Fetches an image; returns when it is there. */
    void pull(String reference, Optional<RegistryLogin> login) throws RuntimeFailure;

    /**
     * Makes the network of the assignment; does nothing when it is there as wanted. One that may be joined gets the cluster's name for it,
     * unless another network has that, as soon as no container is on it.
     */
    void ensureNetwork(NetworkAssignment network) throws RuntimeFailure;

    /** Removes a network by its id; an absent one is fine, one in use is {@link RuntimeFailure.Kind#CONFLICT}. */
    void removeNetwork(String id) throws RuntimeFailure;

    /** Containers that run on networks of ours, and are no tasks. */
    default List<JoinedContainer> joined() throws RuntimeFailure {
        return List.of();
    }

    /** Interfaces of running tasks whose hardware address does not follow from their IP address. */
    default List<TaskInterface> oddInterfaces() throws RuntimeFailure {
        return List.of();
    }

    /** Of a network as {@link #ensureNetwork} has left it; empty before that. Does not block. */
    default Optional<GatewayRank> rank(NetworkId network) {
        return Optional.empty();
    }

    /** Why containers here have no IPv6 addresses on networks that have some; empty when they have. */
    default Optional<String> ipv6Obstacle() {
        return Optional.empty();
    }

    /**
     * The subnets of the engine's other networks, as far as the machine has no network card there: those of a Docker swarm. And of
     * ours that it does not remove. The engine gives none of them to a second network.
     */
    default List<Subnet> hiddenSubnets() throws RuntimeFailure {
        return List.of();
    }

    /** Ids of the networks that are ours. */
    List<String> networks() throws RuntimeFailure;

    /**
     * Makes a container and does not start it. One that was made for the same task before is completed, if need be, and
     * returned; a name that anything else has is {@link RuntimeFailure.Kind#CONFLICT}.
     */
    Created create(ContainerOrder order) throws RuntimeFailure;

    /** Starts a container; one that runs is left alone. */
    void start(String container) throws RuntimeFailure;

    /** Sends the container's stop signal, and kills what is left after the grace; returns when it has ended. */
    void stop(String container, Duration grace) throws RuntimeFailure;

    /** Resumes a paused container. */
    void unpause(String container) throws RuntimeFailure;

    /** A name that another container has is {@link RuntimeFailure.Kind#CONFLICT}. */
    void rename(String container, String name) throws RuntimeFailure;

    /** Removes a container with its anonymous volumes, killing it if it runs; an absent one is fine. */
    void remove(String container) throws RuntimeFailure;

    /** What is known of one container. */
    Optional<ContainerState> inspect(String container) throws RuntimeFailure;

    /** Every container that is ours, in any state. */
    List<OwnContainer> containers() throws RuntimeFailure;

    /** Opens the stream of what happens to containers, networks and names of images; when this returns, nothing that follows is missed. */
    EventStream events() throws RuntimeFailure;

    /** Opens the output of a container; without {@code follow} the stream ends at its present end. */
    LogStream logs(String container, LogQuery query) throws RuntimeFailure;

    /** For whoever wants something of a container, whether it is there or not. */
    ContainerUses uses(String container);

    @Override
    void close();

    /** A new container. {@code warnings}: what the engine could not honour, in its words. */
    record Created(String container, List<String> warnings) {
        public Created {
            warnings = List.copyOf(warnings);
        }
    }

    /** One line of a list of containers. */
    record OwnContainer(String container, String name, String task, boolean running) {}

    /** What happens at the engine, as it happens. {@link #close} may be called from another thread and ends a wait. */
    interface EventStream extends AutoCloseable {
        /** Waits for the next event; empty when the engine ended the stream. */
        Optional<EngineEvent> next() throws RuntimeFailure;

        @Override
        void close();
    }

    /** Output of a container. {@link #close} may be called from another thread and ends a wait. */
    interface LogStream extends AutoCloseable {
        /** Waits for the next line; empty at the end. */
        Optional<LogFrame> next() throws RuntimeFailure;

        @Override
        void close();
    }

    /**
     * One line of a container.
     *
     * @param nanos since 1970, the engine's clock
     * @param text without the line's end
     */
    record LogFrame(long nanos, boolean stderr, Bytes text) {}

    /**
     * Which output.
     *
     * @param since nanoseconds since 1970, 0 for no bound; {@code until} likewise
     * @param tail lines from the end, -1 for all
     * @param longest bytes of a line; longer ones are cut
     */
    record LogQuery(boolean follow, long since, long until, long tail, boolean stdout, boolean stderr, int longest) {
        public LogQuery(boolean follow, long since, long until, long tail, boolean stdout, boolean stderr) {
            this(follow, since, until, tail, stdout, stderr, LogLimits.LINE_BYTES);
        }
    }
}
