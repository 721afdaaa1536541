package io.stackctl.cluster;

import io.stackctl.cluster.copy.StackRevisionCopy;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One deployed version of a whole stack. Revision numbers only increase: a rollback from 43 to 42 creates revision 44.
 *
 * @param author the user who deployed, as reported by the client
 * @param gitRevision the Git revision of the working tree that contained the compose file
 * @param specs the specs that this revision runs
 * @param networks the IDs of the stack's networks; likewise {@code secrets} and {@code configs}
 * @param onFailure overrides each service's update failure action; empty if the user did not specify it
 * @param rest the remaining part of the deploy; present while the service updates wait for the pre-deploy commands
 * @param caller the authenticated identity of the client that deployed; empty for an automatic rollback, and before log
 *     format 7
 * @param deadline for a project, when the latest deploy of this revision times out; empty if no client waits for the
 *     deploy
 * @param origin what created the revision
 * @param inputs what was read to deploy each service, by short service name; a service has no entry if no client has
 *     reported that
 * @param started the full names of the services that were stopped until this release, or an unfinished one before it, started them
 */
public record StackRevision(
        long number,
        Instant at,
        String author,
        String message,
        Optional<String> gitRevision,
        Optional<Long> restores,
        RevisionServices specs,
        List<NetworkId> networks,
        List<SecretId> secrets,
        List<ConfigId> configs,
        Result result,
        Optional<OnFailure> onFailure,
        Optional<PendingDeploy> rest,
        String caller,
        Optional<Instant> deadline,
        RevisionOrigin origin,
        SortedMap<String, List<DeployInput>> inputs,
        List<String> started) {
    /**
     * How the services are updated after the pre-deploy commands. {@code canary} is the canary size; empty to update
     * all tasks.
     */
    public record PendingDeploy(Optional<CanarySize> canary, List<String> leftSchedules) {
        public PendingDeploy {
            leftSchedules = List.copyOf(leftSchedules);
        }
    }

    /** The outcome of a revision's rollout, or ROLLING while it is in progress. */
    public enum Result {
        ROLLING,
        SETTLED,
        PAUSED,
        FAILED,
        SUPERSEDED
    }

    /** The action taken when too many tasks of a service fail during a rollout. */
    public enum OnFailure {
        /** Roll the whole stack back to the newest settled revision. */
        ROLLBACK,
        /** Pause the service's update. */
        PAUSE,
        /** Continue the service's update despite failures. */
        KEEP
    }

    public StackRevision {

        networks = List.copyOf(networks);
        secrets = List.copyOf(secrets);
        configs = List.copyOf(configs);
        inputs = Immutable.sorted(inputs);
        started = List.copyOf(started);
    }

    /** The spec that this revision names for the service. */
    public Optional<SpecKey> specOf(ServiceId service) {
        return specs.key(service);
    }

    /** The specs that this revision runs, by short service name. */
    public SortedMap<String, SpecKey> services() {
        return specs.byName();
    }

    /** Whether the revision's services are waiting for pre-deploy commands. */
    public boolean awaitsPreDeploy() {
        return result == Result.ROLLING && rest.isPresent();
    }

    public StackRevision with(Result other) {
        return StackRevisionCopy.of(this).result(other).build();
    }

    public StackRevision withCaller(String other) {
        return StackRevisionCopy.of(this).caller(other).build();
    }

    public StackRevision withDeadline(Optional<Instant> other) {
        return StackRevisionCopy.of(this).deadline(other).build();
    }

    public StackRevision withServices(SortedMap<String, SpecKey> others) {
        return StackRevisionCopy.of(this).specs(RevisionServices.of(others)).build();
    }

    public StackRevision withInputs(SortedMap<String, List<DeployInput>> others) {
        return StackRevisionCopy.of(this).inputs(others).build();
    }

    /** Sets or clears the part of the deploy that waits for pre-deploy commands. */
    public StackRevision withRest(Optional<PendingDeploy> other) {
        return StackRevisionCopy.of(this).rest(other).build();
    }

    /** Adds a sentence about what this automatic rollback has not restored. */
    public StackRevision withNote(String note) {
        RevisionOrigin.AutomaticRollback rollback = origin.rollback().orElseThrow();
        String notes = rollback.notes().isEmpty() ? note : rollback.notes() + "; " + note;
        return StackRevisionCopy.of(this)
                .message(message + "; " + note)
                .origin(rollback.withNotes(notes))
                .build();
    }
}
