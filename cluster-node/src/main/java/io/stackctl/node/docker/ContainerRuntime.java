package io.stackctl.node.docker;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.limits.LogLimits;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The container engine operations needed to run tasks. Calls block and are thread-safe. Containers are identified by ID
 * or name. An object is owned if its labels match the runtime's {@link Owner}.
 */
public interface ContainerRuntime extends AutoCloseable {
    /** Describes the engine and its host. */
    EngineDescription describe() throws RuntimeFailure;

    /**
     * Returns the mapping from container user and group IDs to host IDs.
     *
     * @throws RuntimeFailure also if the mapping cannot be determined, with {@link RuntimeFailure.Kind#REFUSED}
     */
    default FileOwners fileOwners() throws RuntimeFailure {
        return FileOwners.IDENTITY;
    }

    /** Returns the engine's resolver settings, falling back to the host's. */
    default ResolverDefaults resolverDefaults() throws RuntimeFailure {
        return ResolverDefaults.NONE;
    }

    /** Returns the engine's last known DNS servers; empty if the host's apply. Does not block. */
    default List<InetAddress> nameServers() {
        return List.of();
    }

    /** Whether the engine is known to be running and to install firewall rules on this host. */
    default boolean managesFirewall() {
        return false;
    }

    /** Looks up a local image by name, name with digest, or ID. */
    Optional<LocalImage> image(String reference) throws RuntimeFailure;

    /**
     * Returns the IDs of {@code user}, or else of the image's own user; empty if the image or the user is unknown.
     *
     * @param name the name of a temporary container, which gets the {@code labels}
     */
    default Optional<UserIds> userIds(String image, Optional<String> user, String name, Map<String, String> labels)
            throws RuntimeFailure {
        return Optional.empty();
    }

    /** Returns whether the image exists locally. */
    default boolean hasImage(String reference) throws RuntimeFailure {
        return image(reference).isPresent();
    }

    /**
     * Resolves the reference at the image's registry; empty for an image ID, which no registry knows.
     *
     * @throws RuntimeFailure if the lookup fails; {@link RuntimeFailure.Kind#LOGIN} if credentials are missing or
     *     rejected
     */
    Optional<RegistryImage> lookUp(String reference, Optional<RegistryLogin> credentials, Duration timeout)
            throws RuntimeFailure;

    /** Resolves the reference with enough time for a slow registry. */
    default Optional<RegistryImage> lookUp(String reference, Optional<RegistryLogin> credentials)
            throws RuntimeFailure {
        return lookUp(reference, credentials, RegistryLimits.LOOKUP_TIMEOUT);
    }

    /** Pulls an image and blocks until it is present. */
    void pull(String reference, Optional<RegistryLogin> credentials) throws RuntimeFailure;

    /** Like {@link #pull(String, Optional)}, and reports the engine's progress. An interrupt cancels the pull. */
    default void pull(String reference, Optional<RegistryLogin> credentials, Consumer<PullEvent> progress)
            throws RuntimeFailure {
        pull(reference, credentials);
    }

    /**
     * Creates the network unless it already exists as specified. In the engine, an attachable network is given its name
     * in the cluster instead of its ID as soon as no container is attached, unless another network has that name.
     */
    void ensureNetwork(NetworkAssignment network) throws RuntimeFailure;

    /**
     * Removes a network by ID. A missing network is ignored; a network in use fails with {@link
     * RuntimeFailure.Kind#CONFLICT}.
     */
    void removeNetwork(String id) throws RuntimeFailure;

    /** Returns the running containers on cluster networks that are not tasks. */
    default List<StandaloneAttachment> standaloneAttachments() throws RuntimeFailure {
        return List.of();
    }

    /** Returns the interfaces of running tasks whose MAC address is not derived from their IP address.
     *
     * @param reassigned whether a container on this node may have been {@linkplain #reassign reassigned}
     */
    default List<TaskInterface> legacyMacInterfaces(boolean reassigned) throws RuntimeFailure {
        return List.of();
    }

    /**
     * Returns the network's rank in the engine's choice of a container's default route; empty until {@link
     * #ensureNetwork} has run. Does not block.
     */
    default Optional<GatewayRank> gatewayRank(NetworkId network) {
        return Optional.empty();
    }

    /** Returns why local containers get no IPv6 addresses on IPv6 networks; empty if they do. */
    default Optional<String> ipv6Problem() {
        return Optional.empty();
    }

    /**
     * Returns the subnets that the engine has reserved but that are not visible as host interfaces, such as swarm mode
     * networks, plus those of owned networks that it fails to remove. The engine assigns none of them to another
     * network.
     */
    default List<Subnet> hiddenSubnets() throws RuntimeFailure {
        return List.of();
    }

    /** Returns the IDs of the owned networks. */
    List<String> networks() throws RuntimeFailure;

    /**
     * Creates a container without starting it. If the task already has a container, finishes any interrupted setup and
     * returns that container. Any other name clash fails with {@link RuntimeFailure.Kind#CONFLICT}.
     */
    Created create(ContainerDefinition definition) throws RuntimeFailure;

    /** Gives a stopped container the definition's addresses and name. The name comes last, so it shows that the rest is done. */
    default void reassign(ContainerState container, ContainerDefinition definition) throws RuntimeFailure {
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "this engine cannot start a container again");
    }

    /** Sets whether to limit the logs of new containers for which neither their spec nor the engine configures logging. */
    default void rotateLogs(boolean rotate) {}

    /**
     * Whether a container that has exited or is gone was ended by a restart of the host or the engine. Fails while the engine is stopping.
     *
     * @param sinceAlive how long ago it had not exited yet; if empty, its start time is used
     */
    default boolean wasInterrupted(String container, Optional<Duration> sinceAlive) throws RuntimeFailure {
        return false;
    }

    /** Whether the engine's recent events show that a client told the container to terminate. */
    default boolean wasTerminated(String container) throws RuntimeFailure {
        return false;
    }

    /** Asks the engine, so the result does not depend on the events that this daemon has received. Empty if the container is gone. */
    default Optional<LastRun> lastRun(String container) throws RuntimeFailure {
        return Optional.empty();
    }

    /** Starts a container unless it is already running. */
    void start(String container) throws RuntimeFailure;

    /** Sends the container's stop signal and kills it after the grace period. Blocks until it has exited. */
    void stop(String container, Duration grace) throws RuntimeFailure;

    /**
     * Disconnects a container from a network, which frees its address and published ports. {@code network} is the
     * engine's name for the network.
     */
    default void disconnect(String container, String network) throws RuntimeFailure {
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "this engine cannot disconnect containers");
    }

    /** Pauses containers until the result is closed. They also resume if the daemon dies, or hangs for longer than the limit. */
    default Pause pause(List<String> containers, Duration limit) throws RuntimeFailure {
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "this engine cannot pause containers");
    }

    /**
     * Like {@link #pause}, but empty if a pause of the expected length would disturb a health check now. A pause that
     * takes longer may {@linkplain Pause#hasExpired expire} before the limit.
     */
    default Optional<Pause> tryPause(List<String> containers, Duration expected, Duration limit) throws RuntimeFailure {
        return Optional.of(pause(containers, limit));
    }

    /** Whether the container with this ID belongs to an open {@link Pause}. */
    default boolean isPausedByDaemon(String container) {
        return false;
    }

    /** Resumes a paused container. */
    void unpause(String container) throws RuntimeFailure;

    /** Renames a container. A name in use fails with {@link RuntimeFailure.Kind#CONFLICT}. */
    void rename(String container, String name) throws RuntimeFailure;

    /** Removes a container and its anonymous volumes, killing it if it is running. A missing container is ignored. */
    void remove(String container) throws RuntimeFailure;

    /** Inspects a container; empty if it does not exist. */
    Optional<ContainerState> inspect(String container) throws RuntimeFailure;

    /** Returns all owned containers, in any state. */
    List<ContainerSummary> containers() throws RuntimeFailure;

    /** Opens the stream of container, network and image events. No event after this returns is missed. */
    EventStream events() throws RuntimeFailure;

    /** Opens a container's logs. Without {@code follow}, the stream stops at the current end. */
    LogStream logs(String container, LogQuery query) throws RuntimeFailure;

    /** Returns the exec, attach, file copy and stats operations for a container, without checking that it exists. */
    ContainerOperations operations(String container);

    /** Returns the operations for stored images; empty if the runtime cannot load images. */
    default Optional<EngineImages> images() {
        return Optional.empty();
    }

    /** Returns the engine's volumes; empty if the runtime has none. */
    default Optional<EngineVolumes> volumes() {
        return Optional.empty();
    }

    @Override
    void close();

    /** A handle for paused containers. Closing it resumes them; closing it again has no effect. */
    interface Pause extends AutoCloseable {
        /** Whether a container of this open pause has run out of time, and resumes by itself. */
        default boolean hasExpired() {
            return false;
        }

        @Override
        void close();
    }

    /** A created container. {@code warnings} describes settings that the engine could not apply. */
    record Created(String container, List<String> warnings) {
        public Created {
            warnings = List.copyOf(warnings);
        }
    }

    /** An entry in the container list. {@code writableMounts} has the volume names and host paths that it mounts for writing. */
    record ContainerSummary(String container, String name, String task, boolean running, Set<String> writableMounts) {}

    /** A live stream of engine events. {@link #close} may be called from another thread and ends a blocked call. */
    interface EventStream extends AutoCloseable {
        /** Waits for the next event; empty if the engine closed the stream. */
        Optional<EngineEvent> next() throws RuntimeFailure;

        @Override
        void close();
    }

    /** A container's logs. {@link #close} may be called from another thread and ends a blocked call. */
    interface LogStream extends AutoCloseable {
        /** Waits for the next line; empty at the end. */
        Optional<LogFrame> next() throws RuntimeFailure;

        @Override
        void close();
    }

    /**
     * One log line.
     *
     * @param nanos nanoseconds since the epoch, on the engine's clock
     * @param text the line without its terminator
     * @param attributes what the log driver recorded with the line, in the engine's encoding
     * @param carriageReturn whether the terminator included a carriage return
     */
    record LogFrame(long nanos, boolean stderr, Bytes text, String attributes, boolean carriageReturn) {}

    /**
     * Selects log lines.
     *
     * @param since nanoseconds since the epoch, or 0 for no bound; the same applies to {@code until}
     * @param tail the number of lines from the end, or -1 for all
     * @param maxLineBytes the maximum line length in bytes; longer lines are split
     * @param details whether to read the attributes of lines
     */
    record LogQuery(
            boolean follow,
            long since,
            long until,
            long tail,
            boolean stdout,
            boolean stderr,
            int maxLineBytes,
            boolean details) {
        public LogQuery(boolean follow, long since, long until, long tail, boolean stdout, boolean stderr) {
            this(follow, since, until, tail, stdout, stderr, LogLimits.MAX_LINE_BYTES, false);
        }
    }
}
