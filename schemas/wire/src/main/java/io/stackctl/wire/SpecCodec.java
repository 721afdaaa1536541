package io.stackctl.wire;

import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Lease;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.SubmittedForm;
import io.stackctl.spec.TaskTimings;
import io.stackctl.wire.proto.DependenciesMessage;
import io.stackctl.wire.proto.DependencyConditionMessage;
import io.stackctl.wire.proto.DependencyMessage;
import io.stackctl.wire.proto.EndpointModeMessage;
import io.stackctl.wire.proto.GlobalJobMessage;
import io.stackctl.wire.proto.GlobalMessage;
import io.stackctl.wire.proto.ModeMessage;
import io.stackctl.wire.proto.PaceMessage;
import io.stackctl.wire.proto.ReplicatedJobMessage;
import io.stackctl.wire.proto.ReplicatedMessage;
import io.stackctl.wire.proto.ScheduleMessage;
import io.stackctl.wire.proto.ScheduleOverlapMessage;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.StackSpecMessage;
import java.util.List;
import java.util.TreeMap;

/** Converts stack and service specs to and from messages. */
public final class SpecCodec {
    private static final EnumTable<EndpointMode, EndpointModeMessage> ENDPOINT_MODE =
            EnumTable.of(EndpointMode.class, EndpointModeMessage.class, "ENDPOINT_MODE_");
    static final EnumTable<Dependencies.Condition, DependencyConditionMessage> CONDITION =
            EnumTable.of(Dependencies.Condition.class, DependencyConditionMessage.class, "DEPENDENCY_CONDITION_");

    private static final EnumTable<Schedule.Overlap, ScheduleOverlapMessage> OVERLAP =
            EnumTable.of(Schedule.Overlap.class, ScheduleOverlapMessage.class, "SCHEDULE_OVERLAP_");

    /** The encoding of {@link ServiceSpec#repairs} since 1.5.0: a service label with the names, separated by commas. */
    private static final String REPAIRS_LABEL = "io.stackctl.repairs";

    private SpecCodec() {}

    public static StackSpecMessage toMessage(StackSpec spec) {
        var message = StackSpecMessage.newBuilder()
                .setName(spec.name())
                .addAllExternalNetworks(spec.externalNetworks())
                .addAllExternalSecrets(spec.externalSecrets())
                .addAllExternalConfigs(spec.externalConfigs());
        spec.services().forEach(service -> message.addServices(toMessage(service)));
        spec.networks().forEach(network -> message.addNetworks(NetworkSpecCodec.toMessage(network)));
        spec.secrets().forEach(secret -> message.addSecrets(FileCodec.toMessage(secret)));
        spec.configs().forEach(config -> message.addConfigs(FileCodec.toMessage(config)));
        return message.build();
    }

    public static StackSpec fromMessage(StackSpecMessage message) throws DecodeException {
        return Decoding.decode(message, SpecCodec::read);
    }

    static StackSpec read(StackSpecMessage message) throws DecodeException {
        return new StackSpec(
                message.getName(),
                Decoding.each(message.getServicesList(), SpecCodec::read),
                Decoding.each(message.getNetworksList(), NetworkSpecCodec::read),
                Decoding.each(message.getSecretsList(), FileCodec::read),
                Decoding.each(message.getConfigsList(), FileCodec::read),
                message.getExternalNetworksList(),
                message.getExternalSecretsList(),
                message.getExternalConfigsList());
    }

    public static ServiceSpecMessage toMessage(ServiceSpec spec) {
        var labels = new TreeMap<>(spec.labels());
        if (!spec.repairs().isEmpty()) {
            labels.put(REPAIRS_LABEL, String.join(",", spec.repairs()));
        }
        var message = ServiceSpecMessage.newBuilder()
                .setName(spec.name())
                .addAllLabels(Pairs.toMessages(labels))
                .setContainer(ContainerCodec.toMessage(spec.container()))
                .setMode(mode(spec.mode()))
                .setResources(PlacementCodec.toMessage(spec.resources()))
                .setRestart(RolloutCodec.toMessage(spec.restart()))
                .setUpdate(RolloutCodec.toMessage(spec.update()))
                .setRollback(RolloutCodec.toMessage(spec.rollback()))
                .setPlacement(PlacementCodec.toMessage(spec.placement()))
                .setEndpointMode(ENDPOINT_MODE.toMessage(spec.endpointMode()))
                .setPace(timings(spec.timings()))
                .setForceUpdate(spec.forceUpdate())
                .addAllPreDeploy(spec.preDeploy())
                .addAllSubmitted(Pairs.toMessages(spec.submitted().differences()));
        spec.networks().forEach(network -> message.addNetworks(NetworkSpecCodec.toMessage(network)));
        spec.ports().forEach(port -> message.addPorts(PortCodec.toMessage(port)));
        spec.schedule().ifPresent(schedule -> message.setSchedule(schedule(schedule)));
        spec.dependencies().ifPresent(dependencies -> message.setDependencies(dependencies(dependencies)));
        return message.build();
    }

    public static ServiceSpec fromMessage(ServiceSpecMessage message) throws DecodeException {
        return Decoding.decode(message, SpecCodec::read);
    }

    static ServiceSpec read(ServiceSpecMessage message) throws DecodeException {
        var labels = new TreeMap<>(Pairs.fromMessages(message.getLabelsList()));
        String repairs = labels.remove(REPAIRS_LABEL);
        return new ServiceSpec(
                message.getName(),
                labels,
                ContainerCodec.read(message.getContainer()),
                mode(message.getMode()),
                PlacementCodec.read(message.getResources()),
                RolloutCodec.read(message.getRestart()),
                RolloutCodec.read(message.getUpdate()),
                RolloutCodec.read(message.getRollback()),
                PlacementCodec.read(message.getPlacement()),
                Decoding.each(message.getNetworksList(), NetworkSpecCodec::read),
                Decoding.each(message.getPortsList(), PortCodec::read),
                ENDPOINT_MODE.fromMessage(message.getEndpointMode()),
                timings(message.getPace()),
                Decoding.when(message.hasDependencies(), message.getDependencies(), SpecCodec::dependencies),
                message.getForceUpdate(),
                message.getPreDeployList(),
                Decoding.when(message.hasSchedule(), message.getSchedule(), SpecCodec::schedule),
                message.getSubmittedCount() == 0
                        ? SubmittedForm.NONE
                        : new SubmittedForm(Pairs.fromMessages(message.getSubmittedList())),
                repairs == null ? List.of() : List.of(repairs.split(",", -1)));
    }

    private static ScheduleMessage schedule(Schedule schedule) {
        return ScheduleMessage.newBuilder()
                .setCron(schedule.cron())
                .setZone(schedule.zone())
                .setOverlap(OVERLAP.toMessage(schedule.overlap()))
                .setKeep(schedule.keep())
                .build();
    }

    private static Schedule schedule(ScheduleMessage message) throws DecodeException {
        return new Schedule(
                message.getCron(), message.getZone(), OVERLAP.fromMessage(message.getOverlap()), message.getKeep());
    }

    private static ModeMessage mode(Mode mode) {
        var message = ModeMessage.newBuilder();
        return switch (mode) {
            case Mode.Replicated(var replicas) ->
                message.setReplicated(ReplicatedMessage.newBuilder().setReplicas(replicas))
                        .build();
            case Mode.Global() ->
                message.setGlobal(GlobalMessage.getDefaultInstance()).build();
            case Mode.ReplicatedJob(var concurrent, var completions) ->
                message.setReplicatedJob(ReplicatedJobMessage.newBuilder()
                                .setConcurrent(concurrent)
                                .setCompletions(completions))
                        .build();
            case Mode.GlobalJob() ->
                message.setGlobalJob(GlobalJobMessage.getDefaultInstance()).build();
        };
    }

    private static Mode mode(ModeMessage message) throws DecodeException {
        return switch (message.getModeCase()) {
            case REPLICATED -> new Mode.Replicated(message.getReplicated().getReplicas());
            case GLOBAL -> new Mode.Global();
            case REPLICATED_JOB ->
                new Mode.ReplicatedJob(
                        message.getReplicatedJob().getConcurrent(),
                        message.getReplicatedJob().getCompletions());
            case GLOBAL_JOB -> new Mode.GlobalJob();
            case MODE_NOT_SET -> throw DecodeException.fromNewerVersion("a service mode of an unknown kind");
        };
    }

    private static PaceMessage timings(TaskTimings timings) {
        var message = PaceMessage.newBuilder()
                .setDrain(Scalars.toMessage(timings.drain()))
                .setProgressDeadline(Scalars.toMessage(timings.progressDeadline()));
        timings.lease().ifPresent(lease -> message.setLease(Scalars.toMessage(lease.time())));
        return message.build();
    }

    private static TaskTimings timings(PaceMessage message) throws DecodeException {
        return new TaskTimings(
                Scalars.fromMessage(message.getDrain()),
                Scalars.fromMessage(message.getProgressDeadline()),
                Decoding.when(message.hasLease(), message.getLease(), lease -> new Lease(Scalars.fromMessage(lease))));
    }

    private static DependenciesMessage dependencies(Dependencies dependencies) {
        var message = DependenciesMessage.newBuilder();
        dependencies
                .on()
                .forEach((name, condition) -> message.addOn(
                        DependencyMessage.newBuilder().setService(name).setCondition(CONDITION.toMessage(condition))));
        return message.build();
    }

    private static Dependencies dependencies(DependenciesMessage message) throws DecodeException {
        return new Dependencies(Decoding.toMap(
                message.getOnList(), DependencyMessage::getService, row -> CONDITION.fromMessage(row.getCondition())));
    }
}
