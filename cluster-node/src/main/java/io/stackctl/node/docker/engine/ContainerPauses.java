package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ContainerRuntime.Pause;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Pauses each container in the way that its {@link ProbeSchedule} allows. See ADR 38. */
final class ContainerPauses {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerPauses.class);
    private static final Path ROOT = Path.of("/");
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private final EngineHttp http;
    private final BackupPauses enginePauses;
    private final Set<String> frozen = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();

    private record Gap(Freezer freezer, Instant end) {}

    /** The engine pauses the containers that have no gap. */
    private record Plan(Map<String, Gap> gaps, boolean disturbsProbes) {}

    ContainerPauses(EngineHttp http, BackupPauses enginePauses) {
        this.http = http;
        this.enginePauses = enginePauses;
    }

    Pause pause(List<String> containers, Duration limit) throws RuntimeFailure {
        return begin(containers, plan(containers, limit), limit);
    }

    Optional<Pause> tryPause(List<String> containers, Duration expected, Duration limit) throws RuntimeFailure {
        Plan plan = plan(containers, expected);
        return plan.disturbsProbes() ? Optional.empty() : Optional.of(begin(containers, plan, limit));
    }

    boolean isPausedByDaemon(String container) {
        return frozen.contains(container) || enginePauses.wasPausedSince(container, System.nanoTime());
    }

    /** Present if the container is frozen without the engine's knowledge, by this daemon or an earlier one. */
    static Optional<Freezer> activeFreezer(JsonNode inspect) {
        return ProbeSchedule.isProbed(inspect)
                ? Freezer.find(ROOT, inspect).filter(Freezer::isFrozen)
                : Optional.empty();
    }

    /** Returns false if the container has no {@link #activeFreezer}. */
    boolean thaw(String container) throws RuntimeFailure {
        return http.find(inspectCall(container))
                .flatMap(ContainerPauses::activeFreezer)
                .map(Freezer::thaw)
                .orElse(false);
    }

    private Plan plan(List<String> containers, Duration expected) throws RuntimeFailure {
        var gaps = new HashMap<String, Gap>();
        boolean disturbsProbes = false;
        for (var container : containers) {
            JsonNode inspect = http.call(inspectCall(container));
            if (!ProbeSchedule.isProbed(inspect)) {
                continue;
            }
            Optional<Freezer> freezer = Freezer.find(ROOT, inspect);
            if (freezer.isEmpty() && !warned.getAndSet(true)) {
                LOG.warn(
                        "cannot freeze the cgroup of container {}, so its health checks and the copies of its volumes delay each other;"
                                + " run the daemon on the host, and the container with runc",
                        container);
            }
            var schedule = new ProbeSchedule(inspect, enginePauses.resumedAt(container), Instant.now());
            switch (freezer.isPresent()
                    ? schedule.choose(expected, containers.size())
                    : schedule.chooseWithoutFreezer()) {
                case ProbeSchedule.Freeze(Instant until) -> gaps.put(container, new Gap(freezer.orElseThrow(), until));
                case ProbeSchedule.Wait _ -> disturbsProbes = true;
                case ProbeSchedule.EnginePause _ -> {}
            }
        }
        return new Plan(gaps, disturbsProbes);
    }

    private Pause begin(List<String> containers, Plan plan, Duration limit) throws RuntimeFailure {
        var group = new Group();
        try {
            List<String> others = containers.stream()
                    .filter(id -> !plan.gaps().containsKey(id))
                    .toList();
            if (!others.isEmpty()) {
                group.parts.add(GuardedPause.begin(http, enginePauses, others, limit));
            }
            for (var gap : plan.gaps().entrySet()) {
                group.freeze(gap.getKey(), gap.getValue(), limit);
            }
            return group;
        } catch (RuntimeFailure | RuntimeException failure) {
            group.close();
            throw failure;
        }
    }

    private static EngineCall inspectCall(String container) {
        return EngineCall.get("containers", container, "json").withTimeout(CALL_TIMEOUT);
    }

    private final class Group implements Pause {
        private final List<Pause> parts = new ArrayList<>();

        void freeze(String container, Gap gap, Duration limit) throws RuntimeFailure {
            frozen.add(container);
            parts.add(() -> frozen.remove(container));
            Duration remaining = Duration.between(Instant.now(), gap.end());
            parts.add(GuardedFreeze.begin(gap.freezer(), Collections.min(List.of(remaining, limit))));
        }

        @Override
        public boolean hasExpired() {
            return parts.stream().anyMatch(Pause::hasExpired);
        }

        @Override
        public void close() {
            while (!parts.isEmpty()) {
                parts.removeLast().close();
            }
        }
    }
}
