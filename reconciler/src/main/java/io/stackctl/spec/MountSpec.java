package io.stackctl.spec;

import io.stackctl.spec.project.SourceLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** A mount in a container. */
public sealed interface MountSpec {
    String target();

    boolean readOnly();

    /** The driver that keeps volumes on the node's own disk. */
    String LOCAL = "local";

    /** A bind mount of a host path. {@code propagation} is one of the kernel's six propagation modes. */
    record Bind(String source, String target, boolean readOnly, Optional<String> propagation, boolean createSource)
            implements MountSpec {}

    /** A volume of the node's engine. A volume without a name is anonymous: it is removed with the container, unless {@link AnonymousVolumes} keeps it. */
    record Volume(
            Optional<String> name,
            String target,
            boolean readOnly,
            boolean noCopy,
            Optional<String> subpath,
            SortedMap<String, String> labels,
            Optional<Driver> driver)
            implements MountSpec {
        /**
         * With the value {@code true}, this label lets tasks move to another node and leave the volume's data behind.
         * {@code x-disposable} sets it.
         */
        public static final String DISPOSABLE_LABEL = "io.stackctl.disposable";

        /**
         * With the value {@code true}, this label makes all replicas of a service use one copy of the volume. {@code
         * --project} sets it.
         */
        public static final String SHARED_LABEL = "io.stackctl.shared";

        public Volume {
            labels = Immutable.sorted((Map<String, String>) labels);
        }

        /** What the engine creates for a {@code VOLUME} of an image. */
        public static Volume anonymous(String target) {
            return new Volume(
                    Optional.empty(), target, false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        }

        /** The driver that the engine uses to create the volume, with the default filled in. */
        public Driver effectiveDriver() {
            var declared = driver.orElseGet(() -> new Driver("", Immutable.emptyMap()));
            return declared.name().isEmpty() ? new Driver(LOCAL, declared.options()) : declared;
        }

        /**
         * Whether this is a named volume on the node's local disk. A volume with a {@code device} option does not
         * count, because it may be shared storage.
         */
        public boolean onNodeDisk() {
            var effective = effectiveDriver();
            return name.isPresent()
                    && effective.name().equals(LOCAL)
                    && !effective.options().containsKey("device");
        }

        /** Whether tasks may move to another node and leave the data behind, as is acceptable for a cache. On a project's file, the label is how 2.0.0 said that it is not {@link #shared}. */
        public boolean disposable() {
            return "true".equals(labels.get(DISPOSABLE_LABEL)) && !labels.containsKey(SourceLabel.FILE_LABEL);
        }

        /** Whether all replicas of a service use the same data, as they do with {@code docker compose}. */
        public boolean shared() {
            return "true".equals(labels.get(SHARED_LABEL)) && !"true".equals(labels.get(DISPOSABLE_LABEL));
        }

        /** Whether this is a project's file of which each node may have a copy. */
        public boolean spreads() {
            return labels.containsKey(SourceLabel.FILE_LABEL) && !shared();
        }

        /** Whether the volume has a driver or labels, as every non-external volume of a stack does. */
        public boolean described() {
            return driver.isPresent() || !labels.isEmpty();
        }
    }

    /** A volume driver and its options. */
    record Driver(String name, SortedMap<String, String> options) {
        public Driver {
            options = Immutable.sorted((Map<String, String>) options);
        }

        /**
         * The names of the settings that differ from another driver's. Values are omitted because options may contain
         * passwords.
         */
        public SortedSet<String> differences(Driver other) {
            var names = new TreeSet<String>();
            if (!name.equals(other.name)) {
                names.add("driver");
            }
            for (var option : options.entrySet()) {
                if (!option.getValue().equals(other.options.get(option.getKey()))) {
                    names.add(option.getKey());
                }
            }
            other.options.keySet().stream()
                    .filter(option -> !options.containsKey(option))
                    .forEach(names::add);
            return names;
        }
    }

    /**
     * A file system in memory.
     *
     * @param options further mount options, such as {@code uid=33}. Any client can write them, so a node applies only those that it supports
     */
    record Tmpfs(String target, boolean readOnly, long sizeBytes, Optional<Integer> mode, List<String> options)
            implements MountSpec {
        public Tmpfs {
            options = List.copyOf(options);
        }

        public Tmpfs withOptions(List<String> others) {
            return new Tmpfs(target, readOnly, sizeBytes, mode, others);
        }
    }

    /** A named pipe, on Windows nodes. */
    record NamedPipe(String source, String target, boolean readOnly) implements MountSpec {}
}
