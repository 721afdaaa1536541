package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.control.session.AssignedLogins;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Restart;
import io.stackctl.spec.StackSpec;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows registry credentials from a client through the cluster state to a node's engine. */
class RegistryCredentialDeliveryTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String REGISTRY = "private.example:5000";
    private static final String APP = REGISTRY + "/app:1";
    private static final String APP_2 = REGISTRY + "/app:2";

    @TempDir
    private Path directory = Path.of("");

    private final RegistryLogin login = login("name:" + UUID.randomUUID());
    /** The credentials used for the latest digest lookup of each image. */
    private final ConcurrentMap<String, Optional<RegistryLogin>> requested = new ConcurrentHashMap<>();

    private final AtomicInteger lookups = new AtomicInteger();

    /** The credentials whose lookups fail without a verdict. */
    private volatile List<RegistryLogin> unavailableFor = List.of();

    private volatile String outageMessage = "503 Service Unavailable";

    private ProcessCluster cluster;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory, this::digest);
        channel = cluster.channel();
        cluster.engine().offerImage(APP, login);
        cluster.engine().offerImage(APP_2, login);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        cluster.close();
    }

    private Optional<RegistryImage> digest(String image, Optional<RegistryLogin> with) throws RuntimeFailure {
        requested.put(image, with);
        lookups.incrementAndGet();
        if (with.filter(unavailableFor::contains).isPresent()) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, outageMessage);
        }
        if (!with.equals(Optional.of(login)) && !with.equals(Optional.of(login("another")))) {
            throw new RuntimeFailure(RuntimeFailure.Kind.LOGIN, "no basic auth credentials");
        }
        return Optional.empty();
    }

    private static RegistryLogin login(String text) {
        return new RegistryLogin(Base64.getUrlEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aPrivateImageRunsWithTheLoginThatCameWithItsDeploy() throws Exception {
        var reply = deploy(APP, Optional.of(login));
        running(APP);

        assertThat(reply.getWarningsList()).isEmpty();
        assertThat(requested).containsEntry(APP, Optional.of(login));
        // A running agent rewrites its files.
        cluster.stopAgent();
        assertThat(filesWith(login.encoded())).isEmpty();
        assertThat(cluster.state().toString()).doesNotContain(login.encoded());
    }

    private List<Path> filesWith(String text) throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.walk(directory)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @Test
    void onlyNodesWithATaskOfTheServiceGetItsLogin() {
        deploy(APP, Optional.of(login));
        var task = running(APP);
        var nodeStates = DesiredNodeStates.of(cluster.state());
        assertThat(AssignedLogins.of(
                        cluster.state(), nodeStates.desiredState(task.node().orElseThrow())))
                .containsOnlyKeys(task.key().service());
        assertThat(AssignedLogins.of(cluster.state(), nodeStates.desiredState(new NodeId("another"))))
                .isEmpty();
    }

    @Test
    void aDeployWithoutALoginContinuesWithTheOneThatIsKept() {
        deploy(APP, Optional.of(login));
        running(APP);

        var reply = deploy(APP_2, Optional.empty());
        running(APP_2);

        assertThat(reply.getWarningsList()).isEmpty();
        assertThat(requested).containsEntry(APP_2, Optional.of(login));
    }

    @Test
    void anotherLoginAloneRestartsNothing() {
        deploy(APP, Optional.of(login));
        var task = running(APP);
        var kept = cluster.state().logins().values().toList();

        var reply = deploy(APP, Optional.of(login("another")));

        assertThat(reply.getChanged()).isFalse();
        assertThat(reply.getStackRevision()).isEqualTo(1);
        assertThat(cluster.state().logins().values().toList()).isNotEqualTo(kept);
        assertThat(running(APP)).isEqualTo(task);
    }

    @Test
    void aClientThatSentNoLoginIsAdvisedToAndItCuresTheServiceWithoutAnotherChange() {
        var remedy =
                "if the image is private, run docker login " + REGISTRY + ", then deploy with --with-registry-auth";

        var reply = deploy(APP, Optional.empty());

        assertThat(reply.getWarningsList()).singleElement().asString().contains(APP, remedy);
        var failed = Await.value(
                "a task that failed",
                LIMIT,
                () -> tasks().filter(task -> task.status().phase() == Phase.REJECTED)
                        .findFirst());
        assertThat(failed.status().error())
                .contains("cannot pull image " + APP + ": no basic auth credentials; " + remedy);

        assertThat(deploy(APP, Optional.of(login)).getChanged()).isFalse();
        running(APP);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESOLVE_IMAGE_ALWAYS", "RESOLVE_IMAGE_NEVER"})
    void aRejectedLoginDoesNotReplaceTheStoredOne(ResolveImageMessage resolve) {
        deploy(APP, Optional.of(login));
        var stored = cluster.state().logins().values().toList();

        var reply = ControlGrpc.newBlockingStub(channel)
                .deploy(request(APP_2)
                        .setResolveImage(resolve)
                        .addRegistryAuth(
                                Pairs.message(REGISTRY, login("outdated").encoded()))
                        .build());

        assertThat(cluster.state().logins().values().toList()).isEqualTo(stored);
        assertThat(reply.getWarningsList())
                .singleElement()
                .asString()
                .contains("keeps its stored credentials", "docker login");
        running(APP_2);
    }

    @Test
    void theSameLoginFromAnotherSourceNeedsNoTest() {
        var stored = login("{\"password\":\"p\"}");
        var sent = login("{\"password\":\"p\",\"stackctl_source\":\"config.json\"}");
        unavailableFor = List.of(stored, sent);
        deploy(APP, Optional.of(stored));

        assertThat(deploy(APP, Optional.of(sent)).getWarningsList())
                .noneMatch(warning -> warning.contains("keeps its stored credentials"));
    }

    @Test
    void aLoginThatCannotBeCheckedDoesNotReplaceTheStoredOne() {
        deploy(APP, Optional.of(login));
        var stored = cluster.state().logins().values().toList();
        unavailableFor = List.of(login, login("outdated"));

        var reply = deploy(APP_2, Optional.of(login("outdated")));

        assertThat(cluster.state().logins().values().toList()).isEqualTo(stored);
        assertThat(reply.getWarningsList().getFirst()).contains("keeps its stored credentials", "503");
        running(APP_2);
    }

    @Test
    void aLoginThatCannotBeCheckedReplacesOneThatTheRegistryRejects() {
        deploy(APP, Optional.of(login("outdated")));
        unavailableFor = List.of(login);
        deploy(APP, Optional.of(login));
        running(APP);
    }

    @Test
    void aManagerWithoutAccessToTheRegistryReplacesALoginThatFailsOnTheNodes() {
        unavailableFor = List.of(login, login("outdated"));
        deploy(APP, Optional.of(login("outdated")));
        Await.until(
                "a rejected task",
                LIMIT,
                () -> tasks().anyMatch(task -> task.status().phase() == Phase.REJECTED));
        deploy(APP, Optional.of(login));
        running(APP);

        var stored = cluster.state().logins().values().toList();
        deploy(APP, Optional.of(login("outdated")));
        assertThat(cluster.state().logins().values().toList()).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aManagerThatCannotConnectKeepsALoginThatWorks(boolean resolved) {
        outageMessage = "dial tcp: lookup private.example: no such host";
        unavailableFor = List.of(login, login("another"));
        var first = resolved ? APP + "@sha256:" + "0a".repeat(32) : APP;
        cluster.engine().offerImage(first, login);
        deploy(first, Optional.of(login));
        running(first);
        var stored = cluster.state().logins().values().toList();

        deploy(APP_2, Optional.of(login("another")));

        assertThat(cluster.state().logins().values().toList()).isEqualTo(stored);
    }

    @Test
    void aDeniedPullStillCountsWhileAnotherVersionRuns() {
        unavailableFor = List.of(login, login("another"));
        cluster.engine().offerImage(APP_2, login("another"));
        deploy(APP_2, Optional.of(login));
        Await.until(
                "a rejected task",
                LIMIT,
                () -> tasks().anyMatch(task -> task.status().phase() == Phase.REJECTED));
        deploy(APP, Optional.empty());
        running(APP);

        var reply = deploy(APP_2, Optional.of(login("another")));

        assertThat(reply.getWarningsList()).noneMatch(warning -> warning.contains("keeps its stored credentials"));
        running(APP_2);
    }

    @Test
    void oneLookupChecksANewLoginAndResolvesTheImage() {
        deploy(APP, Optional.of(login));
        lookups.set(0);
        deploy(APP, Optional.of(login("another")));
        assertThat(lookups).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceUpdateWithAFailingLoginKeepsTheStoredOne(boolean outage) {
        deploy(APP, Optional.of(login));
        unavailableFor = outage ? List.of(login, login("outdated")) : List.of();
        var stored = cluster.state().logins().values().toList();
        var service = cluster.state().services().values().findFirst().orElseThrow();

        var reply = ControlGrpc.newBlockingStub(channel)
                .updateService(UpdateServiceRequest.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setServiceId(service.id().value())
                        .setVersion(service.version().value())
                        .setSpec(SpecCodec.toMessage(cluster.state().spec(service)))
                        .setOptions(ServiceOptionsMessage.newBuilder()
                                .addRegistryAuth(Pairs.message(
                                        REGISTRY, login("outdated").encoded())))
                        .build());

        assertThat(cluster.state().logins().values().toList()).isEqualTo(stored);
        assertThat(reply.getWarningsList()).anyMatch(warning -> warning.contains("keeps its stored credentials"));
    }

    @Test
    void aStrictDeployIsRefusedUntilItsTagCanBeResolved() {
        var control = ControlGrpc.newBlockingStub(channel);
        var request = request(APP).setStrictImages(true);

        assertThatThrownBy(() -> control.deploy(request.build()))
                .hasMessageContainingAll("--strict-images", APP, "--with-registry-auth");
        assertThat(cluster.state().services().values()).isEmpty();

        assertThat(control.deploy(request.addRegistryAuth(Pairs.message(REGISTRY, login.encoded()))
                                .build())
                        .getChanged())
                .isTrue();
    }

    @Test
    void whatIsNoLoginIsRefused() {
        var request = request(APP)
                .addRegistryAuth(Pairs.message(REGISTRY, "user:password\r\nX-Other: 1"))
                .build();
        assertThatThrownBy(() ->
                        ControlGrpc.newBlockingStub((io.grpc.Channel) channel).deploy(request))
                .hasMessageContaining("INVALID_ARGUMENT")
                .hasMessageNotContaining("password\r\n");
    }

    private Task running(String image) {
        return Await.value(
                "a task that runs " + image,
                LIMIT,
                () -> tasks().filter(task -> task.status().phase() == Phase.RUNNING
                                && image(task).equals(image))
                        .findFirst());
    }

    private java.util.stream.Stream<Task> tasks() {
        return cluster.state().tasks().values();
    }

    private String image(Task task) {
        ClusterState state = cluster.state();
        return state.specs()
                .get(task.spec())
                .map(spec -> spec.container().image())
                .orElse("");
    }

    private DeployReply deploy(String image, Optional<RegistryLogin> with) {
        var request = request(image);
        with.ifPresent(known -> request.addRegistryAuth(Pairs.message(REGISTRY, known.encoded())));
        return ControlGrpc.newBlockingStub((io.grpc.Channel) channel).deploy(request.build());
    }

    private static DeployRequest.Builder request(String image) {
        var service = SpecBuilder.service("demo_web")
                .image(image)
                .replicas(1)
                .restart(new Restart(Restart.Condition.ANY, Duration.ZERO, 0, Duration.ZERO))
                .build();
        var none = List.<String>of();
        var spec = new StackSpec("demo", List.of(service), List.of(), List.of(), List.of(), none, none, none);
        return DeployRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setStack(SpecCodec.toMessage(spec))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_ALWAYS);
    }
}
