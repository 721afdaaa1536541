package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A service's {@code deploy} section: replicas, placement, resources and update policies. */
public record Deploy(
        Optional<Located<String>> mode,
        Optional<Located<Long>> replicas,
        SortedMap<String, String> labels,
        Optional<Located<String>> endpointMode,
        Optional<Rollout> update,
        Optional<Rollout> rollback,
        Optional<Resources> limits,
        Optional<Resources> reservations,
        Optional<RestartPolicy> restartPolicy,
        Placement placement) {

    public record Rollout(
            Span span,
            Optional<Long> parallelism,
            Optional<Located<Duration>> delay,
            Optional<Located<String>> failureAction,
            Optional<Located<Duration>> monitor,
            Optional<Located<Double>> maxFailureRatio,
            Optional<Located<String>> order) {}

    /**
     * Resource limits or reservations. {@code generic} applies only to reservations, and {@code pids} only to limits.
     */
    public record Resources(
            Optional<Located<String>> cpus,
            Optional<Located<Long>> memory,
            Optional<Long> pids,
            List<Generic> generic) {
        public Resources {
            generic = List.copyOf(generic);
        }
    }

    /** A generic resource reservation: a number of units of a resource that nodes advertise, such as GPUs. */
    public record Generic(Span span, String kind, long value) {}

    public record RestartPolicy(
            Optional<Located<String>> condition,
            Optional<Located<Duration>> delay,
            Optional<Long> maxAttempts,
            Optional<Located<Duration>> window) {}

    /** Placement rules. An absent {@code maxReplicasPerNode} means no limit. */
    public record Placement(
            List<Located<String>> constraints, List<Located<String>> spread, Optional<Long> maxReplicasPerNode) {
        public Placement {
            constraints = List.copyOf(constraints);
            spread = List.copyOf(spread);
        }
    }
}
