package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.view.StackPhase;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Short forms of an operator's commands on stack {@code a}, for tests of single sequences. The model and the invariants check every step. */
final class ReleaseSteps {
    final OperatorScenario scenario;
    final World world;

    ReleaseSteps(OperatorScenario scenario) {
        this.scenario = scenario;
        this.world = scenario.world;
    }

    /** Each service as {@code name image key=value...}, with the keys of {@link ServiceFile#toString}. */
    static StackFile file(String stack, String... services) {
        var all = new TreeMap<String, ServiceFile>();
        for (var line : services) {
            var words = List.of(line.split(" ", -1));
            var service = new ServiceFile();
            service.image = words.get(1);
            service.replicas = 2;
            words.subList(2, words.size()).forEach(word -> set(service, word.split("=", 2)));
            all.put(words.getFirst(), service);
        }
        return new StackFile(stack, all, 0, false);
    }

    private static void set(ServiceFile service, String[] option) {
        switch (option[0]) {
            case "port" -> service.port = Integer.parseInt(option[1]);
            case "replicas" -> service.replicas = Integer.parseInt(option[1]);
            case "pre-deploy" -> service.preDeploy = option[1];
            case "depends_on" -> service.dependsOn = option[1];
            case "condition" -> service.condition = Condition.valueOf(option[1]);
            case "restarts-with" -> service.restartsWith = true;
            case "lifecycle" -> service.lifecycle = true;
            case "one-shot" -> service.oneShot = true;
            case "no-restart" -> service.noRestart = true;
            case "default-deadline" -> service.defaultDeadline = true;
            case "secret" -> service.ownSecret = true;
            case "backend" -> service.backend = true;
            case "externals" -> service.externals = true;
            case "volume" -> service.volumes.add(option[1]);
            case "external" -> service.external.add(option[1]);
            case "read-only" -> service.readOnly = true;
            case "standby" -> service.standby = option[1];
            case "anonymous" -> service.anonymous = true;
            case "project" -> service.project = true;
            case "node" -> service.node = option[1];
            case "start-first" -> service.startFirst = true;
            case "with" -> service.peers.add(option[1]);
            case "was" -> service.formerName = option[1];
            case "upload" -> service.upload = Integer.parseInt(option[1]);
            case "joins" -> service.joins = option[1];
            case "reserves" -> service.reserves = true;
            case "rolls-back" -> service.rollsBack = true;
            case "default-action" -> service.defaultAction = true;
            default -> service.kind = ServiceFile.Kind.valueOf(option[0]);
        }
    }

    /** With {@code --prune --on-failure rollback}. */
    static OperatorCommand.Deploy deploy(StackFile file, int canary) {
        return new OperatorCommand.Deploy(file, true, canary, Optional.of(OnFailure.ROLLBACK), false, false, 0);
    }

    void begin(String... services) {
        accepted(deploy(file("a", services), 0));
    }

    Verdict deploy(String... services) {
        begin(services);
        return outcome();
    }

    Verdict canary(String... services) {
        accepted(deploy(file("a", services), 1));
        return outcome();
    }

    void accepted(OperatorCommand command) {
        assertThat(scenario.operator.run(command))
                .as("%s is accepted; last refusal: %s", command, scenario.operator.refusal())
                .isTrue();
    }

    String refused(OperatorCommand command) {
        assertThat(scenario.operator.run(command)).as("%s is accepted", command).isFalse();
        return scenario.operator.refusal();
    }

    Verdict outcome() {
        scenario.comesToRest();
        return scenario.operator.verdict("a").orElseThrow();
    }

    /** {@code a_web good:1 x2} for each service that is not a pre-deploy job. */
    List<String> services() {
        return world.state
                .services()
                .values()
                .filter(service -> !service.removing() && !service.preDeploy())
                .map(world.state::spec)
                .map(spec -> spec.name() + " " + spec.container().image()
                        + (spec.mode() instanceof Mode.Replicated(int replicas) ? " x" + replicas : ""))
                .sorted()
                .toList();
    }

    ReleaseState state() {
        return Release.of(world.state, StackPhase.find(world.state, "a", false).orElseThrow())
                .orElseThrow()
                .state();
    }
}
