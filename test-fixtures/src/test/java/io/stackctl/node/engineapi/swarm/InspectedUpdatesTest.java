package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.StateObjects;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.rollout.RestartRules;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Json;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.engine.SubmittedJson;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.NetworkAttachmentMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Clients that inspect a project's service and send its spec back, against a simulated cluster. */
class InspectedUpdatesTest {
    private final World world = OperatorScenario.ofNodes(1).world;
    private final Handlers handlers = new Handlers(world);

    /** The updates that were submitted as part of a stack deploy, of which a manager makes a revision. */
    private int stackDeploys;

    /** docker-volume-backup stops the container, and later raises the service's counter instead of starting it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForcedUpdateEndsAStopAndAddsNoRevision(boolean hostNetwork) throws Exception {
        deploy(hostNetwork);
        for (int backup = 1; backup <= 2; backup++) {
            Task stopped = stopContainer();

            ObjectNode spec = inspect();
            spec.withObject("/TaskTemplate").put("ForceUpdate", backup);
            update(spec);

            assertThat(liveTask().id()).isNotEqualTo(stopped.id());
            assertThat(liveTask().phase()).isEqualTo(Phase.RUNNING);
            assertThat(stackDeploys).isZero();
            assertThat(revision()).isEqualTo(1);
        }
    }

    @Test
    void aServiceUpdateOnTheHostNetworkAddsNoRevision() throws Exception {
        deploy(true);
        ObjectNode spec = inspect();
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", "good:2");

        update(spec);

        assertThat(world.state.spec(service()).container().image()).isEqualTo("good:2");
        assertThat(stackDeploys).isZero();
        assertThat(revision()).isEqualTo(1);
    }

    @Test
    void aStackDeployOnTheHostNetworkIsStillRecognized() throws Exception {
        deploy(true);
        ObjectNode spec = inspect();
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", "good:2");
        spec.withObject("/TaskTemplate").remove("Runtime");

        update(spec);

        assertThat(stackDeploys).isOne();

        ObjectNode edited = inspect();
        edited.withObject("/TaskTemplate/ContainerSpec").put("Image", "good:3");
        update(edited);

        assertThat(stackDeploys)
                .as("after a manual update of the deployed spec")
                .isOne();
    }

    private void deploy(boolean hostNetwork) {
        var db = new ServiceFile();
        db.image = "good:1";
        db.replicas = 1;
        db.lifecycle = true;
        var file = new StackFile("a", new TreeMap<>(Map.of("db", db)), 0, false);
        var stack = SpecCodec.toMessage(file.spec()).toBuilder().clearSecrets();
        if (hostNetwork) {
            // The invariants expect every attached network to be one of the cluster's.
            world.invariants.clear();
            stack.getServicesBuilder(0)
                    .clearNetworks()
                    .addNetworks(NetworkAttachmentMessage.newBuilder().setNetwork("host"));
        }
        var request =
                DeployRequest.newBuilder().setRequestId(handlers.id().value()).setStack(stack);
        assertThat(handlers.query(RequestReader.read(request.build(), world.state)))
                .as(handlers::refusal)
                .isPresent();
        world.settle(Duration.ofMinutes(1));
    }

    private Task stopContainer() {
        Task task = liveTask();
        Status before = task.status();
        world.leader.request(new Change.PutTask(task.reporting(new Status(
                before.phase(),
                world.now,
                before.activity(),
                Optional.of(new TaskError.Stopped("a client")),
                Optional.empty(),
                Optional.of("container"),
                before.runningSince(),
                before.hostPorts(),
                true,
                before.typedWarnings(),
                before.anonymousVolumes()))));
        world.settle(Duration.ofMinutes(1));
        assertThat(RestartRules.isStoppedByClient(liveTask())).isTrue();
        return task;
    }

    private ObjectNode inspect() {
        var shown =
                SubmittedJson.of(world.state.spec(service()), new StateObjects(world.state), DefaultValues.LEFT_OUT);
        return (ObjectNode) Bodies.JSON.readTree(Json.compact(shown));
    }

    private void update(ObjectNode spec) throws ApiException, InterruptedException {
        var segments = List.of("services", service().id().value(), "update");
        var query = Map.of("version", List.of(Long.toString(service().version().value())));
        var request = new ApiRequest(
                "POST",
                "/" + String.join("/", segments),
                new ApiPath(Optional.empty(), segments, query),
                new DefaultHttpHeaders().set("Content-Type", "application/json"),
                Bytes.of(spec.toString().getBytes(StandardCharsets.UTF_8)),
                false,
                "backup");
        new ServiceWrites(serving(Cluster.class, _ -> world.state), serving(Changes.class, this::updateService))
                .find("POST", segments)
                .orElseThrow()
                .handle(request);
        world.settle(Duration.ofMinutes(1));
    }

    /** Takes the arguments of {@link Changes#updateService}. */
    private List<String> updateService(Object[] arguments) {
        var stack = ((Optional<?>) arguments[5]).map(String::valueOf);
        stackDeploys += stack.isPresent() ? 1 : 0;
        var request = UpdateServiceRequest.newBuilder()
                .setRequestId(handlers.id().value())
                .setServiceId((String) arguments[0])
                .setVersion((Long) arguments[1])
                .setSpec(SpecCodec.toMessage((ServiceSpec) arguments[2]))
                .setPartOfStack(stack.orElse(""))
                .setOptions(ServiceOptionsMessage.newBuilder()
                        .setStart((Boolean) arguments[3])
                        .setRecordUnchanged(stack.isEmpty()));
        assertThat(handlers.query(RequestReader.read(request.build(), world.state)))
                .as(handlers::refusal)
                .isPresent();
        return List.of();
    }

    /** An update calls only one method of each interface. */
    private static <T> T serving(Class<T> type, Function<Object[], Object> method) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, _, arguments) -> method.apply(arguments)));
    }

    private Service service() {
        return world.service("a_db").orElseThrow();
    }

    private Task liveTask() {
        List<Task> live = world.tasks().stream().filter(Task::alive).toList();
        assertThat(live).hasSize(1);
        return live.getFirst();
    }

    private long revision() {
        return StackPhase.find(world.state, "a", false)
                .orElseThrow()
                .current()
                .orElseThrow()
                .number();
    }
}
