package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.PartOfStack;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.plan.StackPlan;
import io.stackctl.release.RollbackIntent;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends each kind of warned change through the manager's handlers for every path. */
class SameWarningsTest {
    private static final String STACK = "shop";
    private static final String DATA = "volumes: ['data:/data']";
    private static final String SECRET = "environment: {API_KEY: hush}";
    private static final String SPREAD = "deploy: {placement: {preferences: [{spread: node.labels.zoen}]}}";
    private static final String SCTP = "ports: [{target: 80, published: 8080, protocol: sctp}]";

    /** {@code before} and {@code after} are keys of the service {@code db}. */
    record Edit(ComposeDialect dialect, String before, String after, String warning) {}

    private final World world = new World(0, new Coverage(), List.of(), false);
    private final Handlers handlers = new Handlers(world);

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void formCluster() {
        world.calm = true;
        OperatorScenario.formCluster(world, 0);
        addNode("n0");
    }

    static Stream<Edit> edits() {
        return Stream.of(ComposeDialect.STACKCTL, ComposeDialect.PROJECT)
                .flatMap(dialect -> Stream.of(
                        new Edit(dialect, SECRET, "environment: [API_KEY]", "loses the current value of API_KEY"),
                        new Edit(
                                dialect,
                                SECRET,
                                "environment: {API_KEY: '${API_KEY}'}",
                                "loses the current value of API_KEY"),
                        new Edit(dialect, "user: a", SPREAD, "node.labels.zoen has no effect"),
                        new Edit(dialect, "user: a", SCTP, "no node serves its SCTP"),
                        new Edit(
                                dialect,
                                "deploy: {replicas: 2}",
                                "deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}",
                                "stays above max_replicas_per_node"),
                        new Edit(
                                dialect,
                                "x-backup: {command: [dump], schedule: '0 3 * * *'}",
                                "user: a",
                                "is no longer taken")));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void everyPathGivesTheSameWarnings(Edit edit) {
        // The edited file comes first, so that a rollback makes the same change.
        apply(deploy(edit.dialect(), edit.after()));
        apply(deploy(edit.dialect(), edit.before()));
        addNode("n1");
        var deploy = deploy(edit.dialect(), edit.after());
        StackPlan diff = ComposeCluster.accepted(deploy.preview(world.state));
        ServiceSpec wanted = plannedSpec(diff);

        var paths = new LinkedHashMap<String, List<String>>();
        paths.put("deploy", stackWarnings(deploy));
        paths.put("rollback", stackWarnings(rollback()));
        paths.put("service update and scale", warnings(handlers.update(live(), wanted, false)));
        paths.put("docker service update", warnings(handlers.dockerUpdate(live(), wanted)));
        paths.put("docker stack deploy", warnings(dockerDeploy(wanted)));
        paths.put(
                "service rollback",
                warnings(new ServiceRequests.Rollback(handlers.id(), live().name(), false, Consent.NONE)));

        assertThat(diff.warnings())
                .anyMatch(text -> text.contains(edit.warning()))
                .noneMatch(text -> text.contains("hush"));
        paths.forEach((path, warnings) -> assertThat(warnings).as(path).isEqualTo(diff.warnings()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user: a                                                               | detach:shop_data
            volumes: ["data:/other"]                                              | detach:shop_data
            volumes: ["data:/data"], deploy: {replicas: 3}                        | split:shop_data
            volumes: ["data:/data"], deploy: {update_config: {order: start-first}} | overlap:shop_db
            """)
    void everyPathButARollbackRefusesTheSameHazard(String after, String token) {
        // The earlier revision gives the rollbacks a target. The third replica must not have data yet.
        apply(deploy(ComposeDialect.STACKCTL, after.replace("replicas: 3", "replicas: 2")));
        apply(deploy(ComposeDialect.STACKCTL, DATA));
        addNode("n1");
        var deploy = deploy(ComposeDialect.STACKCTL, after);
        StackPlan diff = ComposeCluster.accepted(deploy.preview(world.state));
        ServiceSpec wanted = plannedSpec(diff);

        assertThat(diff.hazards()).extracting(Hazard::token).containsExactly(token);
        for (Request<?> request : List.<Request<?>>of(
                deploy,
                handlers.update(live(), wanted, false),
                handlers.dockerUpdate(live(), wanted),
                dockerDeploy(wanted))) {
            assertThat(handlers.queryOnce(request)).isEmpty();
            assertThat(handlers.refusal())
                    .contains(request instanceof PartOfStack ? "this service was not changed" : "nothing was changed")
                    .endsWith(token);
        }
        reply(rollback());
        reply(new ServiceRequests.Rollback(handlers.id(), live().name(), false, Consent.NONE));

        apply(deploy);
        assertThat(handlers.queryOnce(deploy(ComposeDialect.STACKCTL, after + ", hostname: next")))
                .as(handlers.refusal())
                .isPresent();
    }

    @Test
    void aNewServiceGetsTheWarningsOfAFirstDeploy() {
        // The stack's network must exist for the single service.
        apply(request(ComposeDialect.STACKCTL, "services: {other: {image: good}}"));
        addNode("n1");
        String keys = DATA + ", " + SCTP + ", deploy: {placement: {preferences: [{spread: zone}]}}";
        var deploy = deploy(ComposeDialect.STACKCTL, keys);
        var create = handlers.create(deploy.stack().services().getFirst(), false);

        List<String> expected = stackWarnings(deploy);
        assertThat(expected).hasSize(2);
        assertThat(warnings(create)).isEqualTo(expected);
        assertThat(warnings(new PartOfStack<>(create, STACK, false))).isEqualTo(expected);
    }

    @Test
    void aDeployNamesTheManualChangeThatItUndoes() {
        apply(deploy(ComposeDialect.STACKCTL, SECRET));
        ServiceSpec deployed = world.state.spec(live());
        apply(handlers.update(live(), deployed.withMode(new Mode.Replicated(3)), false));

        var expected = List.of("this overrides the manual changes to service shop_db: deploy.replicas");
        assertThat(stackWarnings(deploy(ComposeDialect.STACKCTL, SECRET))).isEqualTo(expected);
        assertThat(warnings(dockerDeploy(deployed))).isEqualTo(expected);
        assertThat(warnings(handlers.update(live(), deployed, false))).isEmpty();
        assertThat(stackWarnings(deploy(ComposeDialect.STACKCTL, SECRET + ", deploy: {replicas: 3}")))
                .isEmpty();

        apply(new ServiceRequests.Remove(handlers.id(), List.of("shop_db")));
        assertThat(stackWarnings(deploy(ComposeDialect.STACKCTL, SECRET)))
                .containsExactly("this recreates service shop_db, which was removed manually");
    }

    @Test
    void anAutomaticRollbackIsNoManualChange() {
        String file = "services: {db: {image: %s, deploy: {update_config: {failure_action: rollback}}}}";
        apply(request(ComposeDialect.STACKCTL, file.formatted("good")));
        apply(request(ComposeDialect.STACKCTL, file.formatted("'broken:1'")));
        assertThat(world.state.spec(live()).container().image()).startsWith("good");

        assertThat(stackWarnings(request(ComposeDialect.STACKCTL, file.formatted("'good:2'"))))
                .isEmpty();
    }

    @Test
    void deliberateEditsAndExistingLabelsGiveNoWarning() {
        apply(deploy(ComposeDialect.STACKCTL, SECRET));
        assertThat(stackWarnings(deploy(ComposeDialect.STACKCTL, "environment: {NEW: ''}")))
                .isEmpty();

        var node = world.state
                .nodes()
                .values()
                .filter(it -> it.description().hostname().equals("n0"))
                .findFirst()
                .orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Map.of("zoen", "a"), world.now)));
        world.settle(Duration.ofSeconds(5));
        assertThat(stackWarnings(deploy(ComposeDialect.STACKCTL, SPREAD))).isEmpty();
    }

    private void addNode(String name) {
        world.add(OperatorScenario.upgraded(NodeBuilder.node(name, 1L << 34, Instant.EPOCH)));
        world.settle(Duration.ofSeconds(5));
    }

    private Service live() {
        return world.service("shop_db").orElseThrow();
    }

    private ServiceSpec plannedSpec(StackPlan plan) {
        ClusterState after = world.state.with(plan.changes());
        return after.spec(after.services().get(live().id()).orElseThrow());
    }

    private StackRequests.Deploy deploy(ComposeDialect dialect, String keys) {
        return request(dialect, "{services: {db: {image: good, " + keys + "}}, volumes: {data: {}}}");
    }

    private StackRequests.Deploy request(ComposeDialect dialect, String file) {
        var message = new ComposeDirectory(directory, file)
                .request(STACK, dialect)
                .setRequestId(handlers.id().value())
                .setAllowPending(true)
                .setKeep(10);
        return RequestReader.read(message.build(), world.state);
    }

    private StackRequests.Rollback rollback() {
        return new StackRequests.Rollback(
                handlers.id(), STACK, new RollbackIntent.ToRevision(1), "", "", RollbackOptions.DEFAULT);
    }

    private Request<ServiceRequests.Result> dockerDeploy(ServiceSpec spec) {
        var message = UpdateServiceRequest.newBuilder()
                .setRequestId(handlers.id().value())
                .setPartOfStack(STACK)
                .setServiceId(live().id().value())
                .setVersion(live().version().value())
                .setSpec(SpecCodec.toMessage(spec));
        return new PartOfStack<>(RequestReader.read(message.build(), world.state), STACK, false);
    }

    private void apply(Request<?> request) {
        assertThat(handlers.query(request)).as(handlers.refusal()).isPresent();
        world.settle(Duration.ofSeconds(90));
    }

    private List<String> stackWarnings(Request<StackRequests.Deployed> request) {
        return reply(request).plan().orElseThrow().warnings();
    }

    private List<String> warnings(Request<ServiceRequests.Result> request) {
        return reply(request).warnings();
    }

    /** Leaves the cluster as it is, so that every path starts from the same state. */
    private <T> T reply(Request<T> request) {
        return switch (HazardGate.decide(
                request, world.state, new Request.Context(world.now, world.leader::newId), _ -> Optional.empty())) {
            case Request.Planned.Accepted<T>(var _, var reply) ->
                reply.apply(world.state.revision().next());
            case Request.Planned.Refused<T>(var why) -> throw new AssertionError(why.message());
        };
    }
}
