package io.stackctl.node.docker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** The engine's named volumes, and the containers that mount them. */
public interface EngineVolumes {
    /** A volume. {@code mountpoint} is a path on the engine's host. */
    record Volume(
            String name,
            String driver,
            String mountpoint,
            String createdAt,
            SortedMap<String, String> labels,
            SortedMap<String, String> options) {
        public boolean local() {
            return driver.equals("local");
        }

        /** Whether the data is in the mount point even while no container uses the volume. */
        public boolean onNodeDisk() {
            return local() && !options.containsKey("device");
        }
    }

    /** A container that mounts a volume. {@code running} includes paused and restarting containers. */
    record MountingContainer(
            String id, String name, boolean isTask, boolean running, boolean ended, boolean readWrite) {
        public boolean isForeignWriter() {
            return running && readWrite && !isTask;
        }
    }

    /** Whether this is a view of a stopped engine's files, in which case no container can be inspected or paused. */
    default boolean isOffline() {
        return false;
    }

    /** All volumes but the anonymous ones. */
    List<Volume> list() throws RuntimeFailure;

    Optional<Volume> find(String name) throws RuntimeFailure;

    /** Creates a local volume. An existing volume is returned unchanged. */
    Volume ensure(String name, Map<String, String> labels, Map<String, String> options) throws RuntimeFailure;

    List<MountingContainer> mountingContainers(String name) throws RuntimeFailure;

    /** The containers that bind-mount the host directory or a part of it. */
    List<MountingContainer> bindingContainers(String path) throws RuntimeFailure;

    /** A host path that a container of a Compose service binds for writing. */
    record ComposeBind(String service, String source, String target) {}

    /** The binds of the containers that Compose created for the project, running or not. None if containers cannot be listed. */
    default List<ComposeBind> composeBinds(String project) throws RuntimeFailure {
        return List.of();
    }

    /**
     * Examines a temporary volume that the engine has filled with what the image has at the path. Nothing of the image runs.
     * Empty if containers cannot be created.
     */
    default <T> Optional<T> examineImage(String image, String path, Function<Volume, Optional<T>> examination)
            throws RuntimeFailure {
        return Optional.empty();
    }

    /** The directory on the engine's host that contains the local volumes. */
    String directory() throws RuntimeFailure;

    /**
     * Deletes the volume. Also deletes the containers of tasks that mount it and do not run, because they would block its
     * removal.
     */
    void remove(String name) throws RuntimeFailure;
}
