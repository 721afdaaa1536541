package io.stackctl.cli.client;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The requests that hold domain values, which {@link RequestMessages} encodes. */
public final class Requests {
    private Requests() {}

    /**
     * A stack to deploy.
     *
     * @param secrets the contents of the stack's non-external secrets, keyed by their full name in the cluster; {@code
     *     configs} likewise
     * @param registryAuth credentials by registry host
     */
    public record Deploy(
            StackSpec stack,
            SortedMap<String, Bytes> secrets,
            SortedMap<String, Bytes> configs,
            boolean prune,
            ResolveImage resolveImage,
            boolean allowPending,
            String author,
            String message,
            Optional<String> gitRevision,
            SortedMap<String, String> registryAuth,
            DeploySettings settings,
            DeploySource source) {
        public Deploy withStack(StackSpec other) {
            return new Deploy(
                    other,
                    secrets,
                    configs,
                    prune,
                    resolveImage,
                    allowPending,
                    author,
                    message,
                    gitRevision,
                    registryAuth,
                    settings,
                    source);
        }

        public Deploy withSettings(DeploySettings other) {
            return new Deploy(
                    stack,
                    secrets,
                    configs,
                    prune,
                    resolveImage,
                    allowPending,
                    author,
                    message,
                    gitRevision,
                    registryAuth,
                    other,
                    source);
        }

        public Deploy withMessage(String other) {
            return new Deploy(
                    stack,
                    secrets,
                    configs,
                    prune,
                    resolveImage,
                    allowPending,
                    author,
                    other,
                    gitRevision,
                    registryAuth,
                    settings,
                    source);
        }

        public Consent consent() {
            return new Consent(settings.accepted(), author).withLabelsOf(stack.services());
        }

        /** Fails as the manager would if the plan has a hazard that this request does not accept. */
        public void requireAccepted(StackPlan plan) throws ClusterException {
            List<Hazard> refused = consent().unaccepted(plan.hazards());
            if (!refused.isEmpty()) {
                throw new ClusterException(
                        ClusterException.Reason.HAZARD,
                        String.join("\n", HazardText.withOptions(refused)),
                        List.of(),
                        List.of(),
                        refused);
            }
        }

        /**
         * Returns a copy for a plan whose images are not final. The copy allows pending tasks, and keeps only the
         * settings that decide what changes and which hazards that has.
         */
        public Deploy forPreliminaryPlan() {
            return new Deploy(
                    stack,
                    secrets,
                    configs,
                    prune,
                    resolveImage,
                    true,
                    author,
                    message,
                    gitRevision,
                    registryAuth,
                    new DeploySettings("", Optional.empty(), 0)
                            .skipping(settings.skippedServices())
                            .renewing(settings.renewAnonymousVolumes(), settings.forceRecreate())
                            .withStatedRollbackOrders(settings.statedRollbackOrders())
                            .starting(settings.start())
                            .accepting(settings.accepted())
                            .withInputs(settings.inputs()),
                    source);
        }

        /** Omits the secret contents. */
        @Override
        public String toString() {
            return "Deploy[" + stack.name() + "]";
        }
    }

    /**
     * Options of a deploy.
     *
     * @param plan the ID of the reviewed plan; empty to accept any plan
     * @param onFailure overrides each service's failure action
     * @param revisionsToKeep the number of revisions to retain; 0 for the default
     * @param canary how many tasks of each changed service get the new spec first; empty for all
     * @param inheritsPorts whether the deploy takes over published ports that their current owner is about to free, so
     *     that they may still be in use
     * @param renewAnonymousVolumes whether services that normally reuse their anonymous volumes across tasks get new
     *     ones
     * @param forceRecreate whether unchanged services get new containers too
     * @param timeout how long the client waits for the deploy; empty if it does not wait, or waits indefinitely
     * @param strictImages whether a tag that cannot be resolved is an error
     * @param skippedServices the full names of the services that the files define but the deploy leaves as they are
     * @param statedRollbackOrders the full names of the services whose files set a rollback order
     * @param accepted the tokens of the hazards that the user accepts
     * @param inputs the files and variables that were read
     * @param start the full names of the services that start even if a user has stopped them
     */
    public record DeploySettings(
            String plan,
            Optional<StackRevision.OnFailure> onFailure,
            int revisionsToKeep,
            Optional<CanarySize> canary,
            boolean inheritsPorts,
            boolean renewAnonymousVolumes,
            boolean forceRecreate,
            Optional<Duration> timeout,
            boolean strictImages,
            List<String> skippedServices,
            List<String> statedRollbackOrders,
            List<String> accepted,
            ReportedInputs inputs,
            List<String> start) {
        public DeploySettings(
                String plan,
                Optional<StackRevision.OnFailure> onFailure,
                int revisionsToKeep,
                Optional<CanarySize> canary,
                boolean inheritsPorts) {
            this(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    false,
                    false,
                    Optional.empty(),
                    false,
                    List.of(),
                    List.of(),
                    List.of(),
                    ReportedInputs.NONE,
                    List.of());
        }

        public DeploySettings renewing(boolean anonymousVolumes, boolean containers) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    anonymousVolumes,
                    containers,
                    timeout,
                    strictImages,
                    skippedServices,
                    statedRollbackOrders,
                    accepted,
                    inputs,
                    start);
        }

        /** Whether the managers would refuse the request while its images are not built or uploaded yet. */
        public boolean needsFinalImages() {
            return strictImages || !plan.isEmpty();
        }

        public DeploySettings withStrictImages(boolean strict) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strict,
                    skippedServices,
                    statedRollbackOrders,
                    accepted,
                    inputs,
                    start);
        }

        public DeploySettings withTimeout(Optional<Duration> limit) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    limit,
                    strictImages,
                    skippedServices,
                    statedRollbackOrders,
                    accepted,
                    inputs,
                    start);
        }

        public DeploySettings withInputs(ReportedInputs read) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strictImages,
                    skippedServices,
                    statedRollbackOrders,
                    accepted,
                    read,
                    start);
        }

        public DeploySettings skipping(List<String> services) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strictImages,
                    List.copyOf(services),
                    statedRollbackOrders,
                    accepted,
                    inputs,
                    start);
        }

        public DeploySettings starting(List<String> services) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strictImages,
                    skippedServices,
                    statedRollbackOrders,
                    accepted,
                    inputs,
                    List.copyOf(services));
        }

        public DeploySettings withStatedRollbackOrders(List<String> services) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strictImages,
                    skippedServices,
                    List.copyOf(services),
                    accepted,
                    inputs,
                    start);
        }

        /** Adds to the accepted hazards. */
        public DeploySettings accepting(List<String> tokens) {
            return new DeploySettings(
                    plan,
                    onFailure,
                    revisionsToKeep,
                    canary,
                    inheritsPorts,
                    renewAnonymousVolumes,
                    forceRecreate,
                    timeout,
                    strictImages,
                    skippedServices,
                    statedRollbackOrders,
                    Stream.concat(accepted.stream(), tokens.stream()).distinct().toList(),
                    inputs,
                    start);
        }

        public DeploySettings(
                String plan,
                Optional<StackRevision.OnFailure> onFailure,
                int revisionsToKeep,
                Optional<CanarySize> canary) {
            this(plan, onFailure, revisionsToKeep, canary, false);
        }

        public DeploySettings(String plan, Optional<StackRevision.OnFailure> onFailure, int revisionsToKeep) {
            this(plan, onFailure, revisionsToKeep, Optional.empty());
        }
    }

    /**
     * A service to create or update.
     *
     * @param resolveImage whether the manager pins the image to its digest from the registry
     * @param registryAuth credentials by registry host
     * @param start whether to start the service if it was stopped
     * @param consent the hazards that the user accepts
     */
    public record Service(
            ServiceSpec spec,
            boolean resolveImage,
            boolean allowPending,
            SortedMap<String, String> registryAuth,
            boolean start,
            Consent consent) {
        public Service withConsent(Consent other) {
            return new Service(spec, resolveImage, allowPending, registryAuth, start, other);
        }

        public Service(
                ServiceSpec spec, boolean resolveImage, boolean allowPending, SortedMap<String, String> registryAuth) {
            this(spec, resolveImage, allowPending, registryAuth, false);
        }

        public Service(
                ServiceSpec spec,
                boolean resolveImage,
                boolean allowPending,
                SortedMap<String, String> registryAuth,
                boolean start) {
            this(spec, resolveImage, allowPending, registryAuth, start, Consent.NONE);
        }

        /** Omits the secret credentials. */
        @Override
        public String toString() {
            return "Service[" + spec.name() + "]";
        }
    }

    /** When the manager queries the registry for an image's digest. */
    public enum ResolveImage {
        ALWAYS,
        CHANGED,
        NEVER
    }

    /** A secret or config to create. */
    public record Content(String name, SortedMap<String, String> labels, Bytes content, String templateDriver) {
        /** Omits the content, which may be secret. */
        @Override
        public String toString() {
            return "Content[" + name + "]";
        }
    }

    /**
     * Selects log lines.
     *
     * @param stack the stack whose services are selected; empty if {@code targets} names services or tasks
     * @param tail the number of lines from the end of each task's log; empty for all
     */
    public record Logs(
            String stack,
            List<String> targets,
            boolean follow,
            Optional<Instant> since,
            Optional<Instant> until,
            Optional<Long> tail) {}
}
