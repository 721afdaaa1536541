package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * How a stack is deployed. The record outlives the stack for as long as its volumes do, so it refers to the stack by name.
 * It holds only names, never a value.
 *
 * @param sources the files of the last deploy, once for each first file that has deployed some of the services
 * @param allowances the differences between deploys that need no further consent, oldest first
 * @param removed present once the stack has been removed
 * @param at when the record last changed
 */
public record DeployRecord(
        String stack, List<Source> sources, List<Allowance> allowances, Optional<Removed> removed, Instant at) {
    /**
     * The files of one deploy, relative to the working directory if that contained the first one, and otherwise to that file's directory.
     *
     * @param project whether they were read as a Compose project
     * @param composeFiles those inside that directory; none if the first was temporary
     * @param envFiles those that an option named, likewise
     * @param directory the first file's directory in its Git repository; the empty string for the root
     * @param namedAfterDirectory whether the stack has had the name of that directory
     * @param remotes the names of that repository
     * @param services the short names of the services that came from these files
     */
    public record Source(
            boolean project,
            List<String> composeFiles,
            List<String> envFiles,
            Optional<String> directory,
            boolean namedAfterDirectory,
            List<String> remotes,
            List<String> services) {
        public Source {
            composeFiles = List.copyOf(composeFiles);
            envFiles = List.copyOf(envFiles);
            remotes = List.copyOf(remotes);
            services = List.copyOf(services);
        }

        public Source withServices(List<String> others) {
            return new Source(project, composeFiles, envFiles, directory, namedAfterDirectory, remotes, others);
        }
    }

    /** One such difference. {@code subject} is a variable's name, or the two sources of a step. */
    public record Allowance(Kind kind, String subject) {
        /** What may happen again. */
        public enum Kind {
            /** Values may come from the second source in place of the first. */
            STEP,
            /** The variable may fall back to its default. */
            OPTIONAL_VARIABLE,
            /** The variable was already unset, although it has no default. */
            UNSET_VARIABLE,
            /** The stack has run with the override file that nobody named. */
            FOUND_OVERRIDE
        }
    }

    /** What the stack itself knew when it was removed. */
    public record Removed(SortedMap<String, List<DeployInput>> inputs, List<SourceRepository> repositories) {
        public Removed {
            inputs = Immutable.sorted(inputs);
            repositories = List.copyOf(repositories);
        }
    }

    public DeployRecord {
        sources = List.copyOf(sources);
        allowances = List.copyOf(allowances);
    }

    /** The stack's record, unless the stack and all its volumes are gone. */
    public static Optional<DeployRecord> of(ClusterState state, String stack) {
        return state.deployRecords().get(stack).filter(record -> record.isInUse(state));
    }

    public boolean isInUse(ClusterState state) {
        boolean exists = state.stacks().values().anyMatch(other -> other.name().equals(stack) && !other.removing());
        return exists ? removed.isEmpty() : volumes(state).findAny().isPresent();
    }

    /** The names of the stack's own volumes. */
    public Stream<String> volumes(ClusterState state) {
        return state.volumes()
                .values()
                .filter(volume -> volume.owner().equals(Optional.of(stack))
                        && !volume.copies().isEmpty())
                .map(LocalVolume::name);
    }
}
