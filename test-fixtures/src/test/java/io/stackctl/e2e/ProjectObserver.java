package io.stackctl.e2e;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.stackctl.e2e.LifeStep.Action;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.node.agent.Exec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Collects what a project's applications can observe. It asks the engines and runs probes, and never asks the tool that
 * runs the project.
 *
 * @param services the services as {@code docker compose config} prints them
 */
record ProjectObserver(ProjectRunner runner, ProjectShape shape, JsonNode services) {
    static final String FAILED = "failed";

    private static final int ATTEMPTS = 3;

    /** Traefik inspects every container before it routes, which is slow while all projects start at once. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(90);

    /** A probe is repeated until it succeeds, because a running program may not be listening yet. */
    private static final String FUNCTIONS = """
            set -o pipefail
            get() { busybox timeout 5 busybox wget -Y off -qO- "$@"; }
            reachable() { get "$1" >/dev/null 2>&1 && echo reachable || echo unreachable; }
            addresses() { nslookup -type=a "$1." | sed -n '/^Name:/,$s/^Address: //p'; }
            record() { mkdir -p "$1" && touch "$1/$STEP" && ls "$1" | sort -n; }
            deadline=$(($(date +%s) + PROBE_SECONDS))
            probe() {
              until result=$(eval "$2" 2>&1); do
                [ "$(date +%s)" -lt $deadline ] || { result="failed: $result"; break; }
                sleep 0.5
              done
              printf '%s\\t%s\\n' "$1" "$(printf %s "$result" | tr -s '\\t\\n ' ' ')"
            }
            """;

    /** A container that has been started at least once. */
    record Instance(Host host, String id, String service, boolean running, Instant started, Instant ended, long code) {}

    /** The project's containers on all hosts, in the order of their last start. */
    List<Instance> instances() {
        var found = new ArrayList<Instance>();
        for (var host : runner.lab().hosts()) {
            var engine = host.engine().client();
            for (var container : engine.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of(runner.projectLabel(), shape.name()))
                    .exec()) {
                try {
                    var state =
                            engine.inspectContainerCmd(container.getId()).exec().getState();
                    found.add(instance(host, container.getId(), runner.service(container), state));
                } catch (NotFoundException _) {
                    // It was removed after the listing.
                }
            }
        }
        return found.stream()
                .filter(instance -> instance.started().isAfter(Instant.EPOCH))
                .sorted(Comparator.comparing(Instance::started))
                .toList();
    }

    private static Instance instance(Host host, String id, String service, ContainerState state) {
        return new Instance(
                host,
                id,
                service,
                "running".equals(state.getStatus()),
                Instant.parse(state.getStartedAt()),
                Instant.parse(state.getFinishedAt()),
                Objects.requireNonNull(state.getExitCodeLong()));
    }

    List<Instance> running() {
        return instances().stream().filter(Instance::running).toList();
    }

    /** The observations by name, for a step that began at {@code since}. Starts over if containers change meanwhile. */
    Map<String, String> observe(LifeStep step, Instant since) {
        for (int attempt = 1; ; attempt++) {
            var instances = instances();
            var running = instances.stream().filter(Instance::running).toList();
            var facts = new LinkedHashMap<String, String>();
            services.propertyNames().forEach(service -> addState(facts, service, instances, step, since));
            try {
                addProbes(facts, running, step);
                if (running.equals(running())) {
                    return facts;
                }
            } catch (DockerException failure) {
                facts.put("probes", FAILED + ": " + failure.getMessage());
            }
            if (attempt == ATTEMPTS) {
                facts.put("containers", FAILED + ": they keep changing");
                return facts;
            }
        }
    }

    private void addState(Map<String, String> facts, String service, List<Instance> all, LifeStep step, Instant since) {
        var own = of(service, all);
        long running = own.stream().filter(Instance::running).count();
        boolean exited = running == 0
                && !own.isEmpty()
                && own.getLast().ended().isAfter(since)
                && Set.of(Action.UP, Action.START, Action.CRASH).contains(step.action);
        facts.put(service + " state", exited ? "exited with " + own.getLast().code() : running + " running");
        var started = startedSince(since, own);
        facts.put(service + " starts", Integer.toString(started.size()));
        // The engine knows no dependencies when it restarts containers.
        if (started.isEmpty() || step.action == Action.REBOOT || step.action == Action.CRASH) {
            return;
        }
        for (var dependency : services.path(service).path("depends_on").properties()) {
            boolean completion =
                    dependency.getValue().path("condition").asString().equals("service_completed_successfully");
            boolean early = startedSince(since, of(dependency.getKey(), all)).stream()
                    .anyMatch(other -> (completion && other.running())
                            || started.getFirst().started().isBefore(completion ? other.ended() : other.started()));
            if (early) {
                facts.put(service + " order", "before " + dependency.getKey());
            }
        }
    }

    static List<Instance> of(String service, List<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.service().equals(service))
                .toList();
    }

    private static List<Instance> startedSince(Instant since, List<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.started().isAfter(since))
                .toList();
    }

    private void addProbes(Map<String, String> facts, List<Instance> running, LifeStep step) {
        for (var section : shape.sections()) {
            var instances = of(section.subject(), running);
            if (instances.isEmpty() || !Set.of("in", "outside").contains(section.kind())) {
                continue;
            }
            var instance = instances.getFirst();
            var script = script(section, instance, step);
            var output = section.kind().equals("in")
                    ? Exec.run(instance.host().engine().client(), instance.id(), script, PROBE_TIMEOUT.multipliedBy(2))
                            .lines()
                            .toList()
                    : runner.lab()
                            .fabric()
                            .outside(Commands.path("busybox", "busybox-static") + " sh -c " + quoted(script));
            for (var line : output) {
                var cells = line.split("\t", 2);
                facts.put(section.subject() + " " + cells[0], cells.length == 2 ? cells[1] : FAILED);
            }
        }
    }

    /** Clients use the first host, unless the service is on the host network, whose ports no other node forwards. */
    private String script(ProjectShape.Section section, Instance instance, LifeStep step) {
        boolean hostNetwork = services.path(section.subject())
                .path("network_mode")
                .asString("")
                .equals("host");
        var host = hostNetwork ? instance.host() : runner.lab().hosts().getFirst();
        var script = new StringBuilder("STEP=%d HOST=%s PROBE_SECONDS=%d\n%s"
                .formatted(step.number(), host.address(), PROBE_TIMEOUT.toSeconds(), FUNCTIONS));
        section.text()
                .lines()
                .map(line -> line.split(": ", 2))
                .forEach(probe -> script.append("probe %s %s\n".formatted(quoted(probe[0]), quoted(probe[1]))));
        return script.toString();
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
