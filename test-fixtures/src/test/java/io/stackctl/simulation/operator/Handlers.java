package io.stackctl.simulation.operator;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.node.control.api.DiscoveredVolumes;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StepwiseDeploy;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.StackPhase;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DurationMessage;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.PairMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs a manager's real request handlers, from the client's message on, against the simulated cluster. */
public final class Handlers {
    /** The end of the message of every requested rollback. */
    public static final String FAILED_QA = " failed QA";

    public static final String CREDENTIALS = "c2VjcmV0";
    public static final Duration PROJECT_TIMEOUT = Duration.ofSeconds(45);

    private static final List<PairMessage> REGISTRY_AUTH = List.of(Pairs.message(ServiceFile.REGISTRY, CREDENTIALS));

    private final World world;
    private String refusal = "";
    private int requests;
    private List<String> consent = List.of();

    public Handlers(World world) {
        this.world = world;
    }

    public RequestId id() {
        return new RequestId("r" + ++requests);
    }

    /** Why the last request was refused. */
    public String refusal() {
        return refusal;
    }

    /**
     * Plans the request and queues its changes for the leader's next turn. The operator intends what it does to data, so it
     * repeats a request that is refused for that with the printed tokens. {@link HazardModel} judges each verdict.
     *
     * @return the reply; empty when the request was refused
     */
    public <T> Optional<T> query(Request<T> request) {
        ClusterState before = world.leader.withPendingRequests();
        Request.Decision<T> planned = plan(request);
        List<Hazard> hazards = planned instanceof Request.Planned.Refused<T>(var why) ? why.hazards() : List.of();
        if (!hazards.isEmpty() && hazards.stream().map(Hazard::kind).allMatch(HazardModel.KINDS::contains)) {
            planned = plan(NestedRequests.accepting(request, HazardText.tokens(hazards)));
            Violation.unless(planned instanceof Request.Planned.Accepted<T>, "the tokens of %s do not work", hazards);
        }
        if (planned instanceof Request.Planned.Accepted<T>(var changes, var _)) {
            model(before, request).ifPresent(model -> model.check(hazards, changes));
        }
        return apply(planned);
    }

    /** Runs the commands as with {@code --accept} for the token. */
    public void accepting(String token, Runnable commands) {
        consent = List.of(token);
        commands.run();
        consent = List.of();
    }

    /** Like {@link #query}, but accepts only the hazards that the request itself names. */
    public <T> Optional<T> queryOnce(Request<T> request) {
        return apply(plan(request));
    }

    /** Empty for a request that the gate does not judge, or that comes with its own consent. */
    private Optional<HazardModel> model(ClusterState before, Request<?> request) {
        return switch (NestedRequests.innermost(request)) {
            case StackRequests.Deploy deploy
            when deploy.options().accepted().isEmpty() && !(deploy.origin() instanceof RevisionOrigin.Imported) ->
                model(before, deploy.stack().services(), deploy.options().prune());
            case ServiceRequests.Create create
            when create.consent().tokens().isEmpty() -> model(before, List.of(create.spec()), false);
            case ServiceRequests.Update update
            when update.consent().tokens().isEmpty() -> model(before, List.of(update.spec()), false);
            default -> Optional.empty();
        };
    }

    private Optional<HazardModel> model(ClusterState before, List<ServiceSpec> specs, boolean prunes) {
        return Optional.of(new HazardModel(world, before, specs, prunes))
                .filter(_ -> Consent.NONE.withLabelsOf(specs).tokens().isEmpty());
    }

    <T> Request.Decision<T> plan(Request<T> request) {
        return HazardGate.decide(
                consent.isEmpty() ? request : NestedRequests.accepting(request, consent),
                world.leader.withPendingRequests(),
                new Request.Context(world.now, world.leader::newId),
                _ -> Optional.empty());
    }

    private <T> Optional<T> apply(Request.Decision<T> planned) {
        return switch (planned) {
            case Request.Planned.Refused<T>(var why) -> {
                refusal = why.message();
                yield Optional.empty();
            }
            case Request.Planned.Accepted<T>(var changes, var reply) -> {
                world.leader.request(changes.toArray(Change[]::new));
                yield Optional.of(reply.apply(world.state.revision().next()));
            }
        };
    }

    /** Whether the one object of the request was removed. A refusal must leave the state as it was. */
    boolean remove(Request<List<ContentRequests.Removal>> request) {
        var before = world.leader.withPendingRequests();
        var error = query(request).map(removals -> removals.getFirst().error()).orElse(Optional.of(refusal));
        error.ifPresent(why -> {
            refusal = why;
            Violation.unless(
                    before.equals(world.leader.withPendingRequests()), "a refused removal changed the state: %s", why);
        });
        return error.isEmpty();
    }

    /** A {@code -m} message that imitates one that the cluster writes. It must have no effect. */
    String misleadingMessage(String stack, boolean rollback) {
        long current = StackPhase.find(world.leader.withPendingRequests(), stack, false)
                .flatMap(Stack::current)
                .map(StackRevision::number)
                .orElse(0L);
        if (rollback) {
            return "revision " + current + FAILED_QA;
        }
        return current % 2 == 0 ? StepwiseDeploy.MESSAGE : "service update web during revision " + current;
    }

    private DeployRequest.Builder message(OperatorCommand.Deploy deploy) {
        var file = deploy.file();
        var message = DeployRequest.newBuilder()
                .setRequestId(id().value())
                .setStack(SpecCodec.toMessage(file.spec()))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_ALWAYS)
                .setMessage(misleadingMessage(file.spec().name(), false))
                .setPrune(deploy.prune())
                .addAllSkippedServices(deploy.skipped())
                .addAllStartServices(deploy.up() ? deploy.file().byFullName().keySet() : List.of())
                .setAllowPending(deploy.allowPending())
                .setCanary(deploy.canary())
                .setKeep(deploy.keep())
                .setOnFailure(StackCodec.toMessage(deploy.onFailure()))
                .addAllRegistryAuth(REGISTRY_AUTH)
                .addSecretContents(NamedContentMessage.newBuilder()
                        .setName(file.secret())
                        .setContent(ByteString.copyFromUtf8("password " + file.password())));
        if (file.hasLifecycle()) {
            message.setTimeout(DurationMessage.newBuilder().setSeconds(PROJECT_TIMEOUT.toSeconds()));
        }
        file.uploads()
                .forEach((name, archive) -> message.addConfigContents(
                        NamedContentMessage.newBuilder().setName(name).setContent(ByteString.copyFrom(archive))));
        return message;
    }

    public Planned preview(OperatorCommand.Deploy deploy) {
        var state = world.leader.withPendingRequests();
        return RequestReader.read(message(deploy).build(), state).preview(state);
    }

    public Optional<StackRequests.Deployed> deploy(OperatorCommand.Deploy deploy) {
        var file = deploy.file();
        var message = message(deploy);
        var state = world.leader.withPendingRequests();
        if (deploy.reviewed()
                && RequestReader.read(message.build(), state).preview(state) instanceof Planned.Accepted(var plan)) {
            var deployed = query(RequestReader.read(message.setPlanId(plan.id()).build(), state));
            // A reviewed plan is no consent, and the operator accepts only the hazards about data.
            boolean announced = !plan.hazards().stream().map(Hazard::kind).allMatch(HazardModel.KINDS::contains);
            Violation.unless(deployed.isPresent() || announced, "the plan that diff showed is refused: %s", refusal);
            Violation.unless(deployed.isEmpty() || !announced, "the hazards that diff showed pass: %s", plan.hazards());
            return deployed;
        }
        return query(findings(file.spec().services()).wrap(RequestReader.read(message.build(), state)));
    }

    /** The nodes report only the volumes that a test has created outside the cluster. */
    private DiscoveredVolumes findings(List<ServiceSpec> services) {
        var found = new TreeMap<NodeId, SortedMap<String, VolumeAdoption.EngineVolumeState>>();
        world.agents.forEach((node, agent) -> {
            if (agent.up()) {
                found.put(node, agent.volumes.foreign);
            }
        });
        boolean any = world.agents.values().stream().anyMatch(agent -> !agent.volumes.foreign.isEmpty());
        return new DiscoveredVolumes(any ? services : List.of(), new VolumeAdoption.NodeVolumeReports(found));
    }

    public ServiceRequests.Create create(ServiceSpec spec, boolean withCredentials) {
        var message = CreateServiceRequest.newBuilder()
                .setRequestId(id().value())
                .setSpec(SpecCodec.toMessage(spec))
                .setOptions(options(withCredentials));
        return RequestReader.read(message.build(), world.leader.withPendingRequests());
    }

    /** {@code start}: also starts a stopped service, as {@code service scale} does. */
    public ServiceRequests.Update update(Service live, ServiceSpec spec, boolean start) {
        return update(live, spec, options(true).setStart(start));
    }

    /** As {@code docker service update} and {@code docker service scale} do. */
    public ServiceRequests.Update dockerUpdate(Service live, ServiceSpec spec) {
        return update(live, spec, options(true).setStart(true).setRecordUnchanged(true));
    }

    /** As {@code docker stack deploy} does. */
    public ServiceRequests.Update stackUpdate(Service live, ServiceSpec spec, String stack) {
        return update(live, spec, options(true).setStart(true), stack);
    }

    private ServiceRequests.Update update(Service live, ServiceSpec spec, ServiceOptionsMessage.Builder options) {
        return update(live, spec, options, "");
    }

    private ServiceRequests.Update update(
            Service live, ServiceSpec spec, ServiceOptionsMessage.Builder options, String stack) {
        var message = UpdateServiceRequest.newBuilder()
                .setPartOfStack(stack)
                .setRequestId(id().value())
                .setServiceId(live.id().value())
                .setVersion(live.version().value())
                .setSpec(SpecCodec.toMessage(spec))
                .setOptions(options);
        return RequestReader.read(message.build(), world.leader.withPendingRequests());
    }

    private static ServiceOptionsMessage.Builder options(boolean withCredentials) {
        return ServiceOptionsMessage.newBuilder().addAllRegistryAuth(withCredentials ? REGISTRY_AUTH : List.of());
    }
}
