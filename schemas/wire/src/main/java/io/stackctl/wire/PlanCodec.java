package io.stackctl.wire;

import io.stackctl.plan.DataLoss;
import io.stackctl.plan.Drift;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FailureAction;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.FieldId;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.Subject;
import io.stackctl.rollout.OrderReason;
import io.stackctl.spec.Rollout;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.DriftMessage;
import io.stackctl.wire.proto.EffectMessage;
import io.stackctl.wire.proto.FailureActionMessage;
import io.stackctl.wire.proto.FailureReasonMessage;
import io.stackctl.wire.proto.FieldChangeMessage;
import io.stackctl.wire.proto.FieldKindMessage;
import io.stackctl.wire.proto.InPlaceMessage;
import io.stackctl.wire.proto.NodeCountMessage;
import io.stackctl.wire.proto.OrderReasonMessage;
import io.stackctl.wire.proto.PlanActionMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.PlanStepMessage;
import io.stackctl.wire.proto.PlannedVolumeMessage;
import io.stackctl.wire.proto.RemadeMessage;
import io.stackctl.wire.proto.ResumedMessage;
import io.stackctl.wire.proto.ScaledMessage;
import io.stackctl.wire.proto.TasksReplacedMessage;
import io.stackctl.wire.proto.WaitingMessage;
import java.util.List;
import java.util.Optional;

/** Converts plans to and from messages for clients. The state changes that execute a plan are omitted. */
public final class PlanCodec {
    private static final EnumTable<OrderReason, OrderReasonMessage> ORDER_REASON =
            EnumTable.of(OrderReason.class, OrderReasonMessage.class, "ORDER_REASON_");
    private static final EnumTable<FieldId.Kind, FieldKindMessage> FIELD_KIND =
            EnumTable.of(FieldId.Kind.class, FieldKindMessage.class, "FIELD_KIND_");

    private static final EnumTable<FailureAction.Reason, FailureReasonMessage> FAILURE_REASON =
            EnumTable.of(FailureAction.Reason.class, FailureReasonMessage.class, "FAILURE_REASON_");

    private PlanCodec() {}

    public static PlanMessage toMessage(StackPlan plan) {
        var message = PlanMessage.newBuilder()
                .setStack(plan.stack())
                .setId(plan.id())
                .setFrom(plan.from())
                .setTo(plan.to());
        plan.steps().forEach(step -> message.addSteps(toMessage(step)));
        plan.drift().forEach(drift -> message.addDrift(toMessage(drift)));
        plan.placement()
                .nodes()
                .forEach(count -> message.addPlaced(
                        NodeCountMessage.newBuilder().setNode(count.node()).setTasks(count.tasks())));
        plan.placement()
                .waiting()
                .forEach(waiting -> message.addWaiting(WaitingMessage.newBuilder()
                        .setService(waiting.service())
                        .setTasks(waiting.tasks())
                        .setReason(waiting.reason())));
        plan.placement()
                .volumes()
                .forEach(volume -> message.addVolumes(PlannedVolumeMessage.newBuilder()
                        .setName(volume.name())
                        .addAllNodes(volume.nodes())
                        .addAllNewNodes(volume.newNodes())));
        plan.dataLoss().forEach(loss -> message.addDataLoss(toMessage(loss)));
        message.addAllHazards(HazardCodec.toMessages(plan.hazards()));
        plan.failureActions()
                .forEach(action -> message.addFailureActions(FailureActionMessage.newBuilder()
                        .setService(action.service())
                        .setAction(RolloutCodec.ON_FAILURE.toMessage(action.action()))
                        .setReason(FAILURE_REASON.toMessage(action.reason()))));
        return message.build();
    }

    /** Reads a plan. The result has no state changes, because the message omits them. */
    static StackPlan read(PlanMessage message) throws DecodeException {
        return new StackPlan(
                message.getStack(),
                message.getId(),
                message.getFrom(),
                message.getTo(),
                Decoding.each(message.getStepsList(), PlanCodec::read),
                Decoding.each(message.getDriftList(), PlanCodec::read),
                new PlacementPreview(
                        Decoding.each(
                                message.getPlacedList(),
                                count -> new PlacementPreview.NodeCount(count.getNode(), count.getTasks())),
                        Decoding.each(
                                message.getWaitingList(),
                                waiting -> new PlacementPreview.Waiting(
                                        waiting.getService(), waiting.getTasks(), waiting.getReason())),
                        Decoding.each(
                                message.getVolumesList(),
                                volume -> new PlacementPreview.Volume(
                                        volume.getName(), volume.getNodesList(), volume.getNewNodesList()))),
                List.of(),
                List.of(),
                Decoding.each(message.getDataLossList(), PlanCodec::read),
                HazardCodec.fromMessages(message.getHazardsList()),
                Decoding.each(message.getFailureActionsList(), PlanCodec::read));
    }

    private static FailureAction read(FailureActionMessage message) throws DecodeException {
        return new FailureAction(
                message.getService(),
                RolloutCodec.ON_FAILURE.fromMessage(message.getAction()),
                FAILURE_REASON.fromMessage(message.getReason()));
    }

    public static DataLossMessage toMessage(DataLoss loss) {
        return DataLossMessage.newBuilder()
                .setKind(loss.kind().text())
                .setService(loss.service())
                .setPath(loss.path())
                .setVolume(loss.volume())
                .addAllNodes(loss.nodes())
                .setCause(loss.cause())
                .setRecovery(loss.recovery())
                .build();
    }

    static DataLoss read(DataLossMessage message) throws DecodeException {
        for (var kind : DataLoss.Kind.values()) {
            if (kind.text().equals(message.getKind())) {
                return new DataLoss(
                        kind,
                        message.getService(),
                        message.getPath(),
                        message.getVolume(),
                        message.getNodesList(),
                        message.getCause(),
                        message.getRecovery());
            }
        }
        throw DecodeException.fromNewerVersion("the data loss kind " + message.getKind());
    }

    private static DriftMessage toMessage(Drift drift) {
        var message = DriftMessage.newBuilder().setService(drift.service());
        drift.field().ifPresent(field -> message.setField(toMessage(field)));
        return message.build();
    }

    private static Drift read(DriftMessage message) throws DecodeException {
        return new Drift(
                message.getService(), message.hasField() ? Optional.of(read(message.getField())) : Optional.empty());
    }

    public static PlanStepMessage toMessage(PlanStep step) {
        var message = PlanStepMessage.newBuilder()
                .setKind(step.subject().kind().text())
                .setName(step.subject().name())
                .setId(step.subject().id())
                .setAction(action(step));
        switch (step) {
            case PlanStep.Create(var _, int tasks) -> message.setTasks(tasks);
            case PlanStep.Remove(var _, int tasks, var _) -> message.setTasks(tasks);
            case PlanStep.Change(var _, var fields, var effect) -> {
                message.setReplacesTasks(effect instanceof Effect.TasksReplaced).setEffect(toMessage(effect));
                fields.forEach(field -> message.addChanges(toMessage(field)));
            }
            case PlanStep.NewVersion(var _, var before, var after, var usedBy, var files) -> {
                message.setBeforeVersion(before).setAfterVersion(after).addAllUsedBy(usedBy);
                files.forEach(file -> message.addChanges(toMessage(file)));
            }
            case PlanStep.Keep _ -> {}
        }
        return message.build();
    }

    private static PlanActionMessage action(PlanStep step) {
        return switch (step) {
            case PlanStep.Create _ -> PlanActionMessage.PLAN_ACTION_CREATE;
            case PlanStep.Change _, PlanStep.NewVersion _ -> PlanActionMessage.PLAN_ACTION_CHANGE;
            case PlanStep.Remove _ -> PlanActionMessage.PLAN_ACTION_REMOVE;
            case PlanStep.Keep(var _, var reason) ->
                switch (reason) {
                    case UNCHANGED -> PlanActionMessage.PLAN_ACTION_UNCHANGED;
                    case NOT_IN_FILES -> PlanActionMessage.PLAN_ACTION_KEEP;
                };
        };
    }

    /** Reads a step of a plan, or of a response that reports what a deploy or update did. */
    static PlanStep read(PlanStepMessage message) throws DecodeException {
        var subject = new Subject(kind(message.getKind()), message.getName(), message.getId());
        return switch (message.getAction()) {
            case PLAN_ACTION_CREATE -> new PlanStep.Create(subject, message.getTasks());
            case PLAN_ACTION_CHANGE ->
                message.hasEffect()
                        ? new PlanStep.Change(
                                subject,
                                Decoding.each(message.getChangesList(), PlanCodec::read),
                                read(message.getEffect()))
                        : new PlanStep.NewVersion(
                                subject,
                                message.getBeforeVersion(),
                                message.getAfterVersion(),
                                message.getUsedByList(),
                                Decoding.each(message.getChangesList(), PlanCodec::read));
            case PLAN_ACTION_KEEP -> new PlanStep.Keep(subject, PlanStep.Keep.Reason.NOT_IN_FILES);
            case PLAN_ACTION_UNCHANGED -> new PlanStep.Keep(subject, PlanStep.Keep.Reason.UNCHANGED);
            case PLAN_ACTION_REMOVE -> new PlanStep.Remove(subject, message.getTasks(), PlanStep.Remove.Reason.PRUNED);
            case PLAN_ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("an unknown plan step");
        };
    }

    private static ObjectKind kind(String text) throws DecodeException {
        for (var kind : ObjectKind.values()) {
            if (kind.text().equals(text)) {
                return kind;
            }
        }
        throw DecodeException.fromNewerVersion("the object kind " + text);
    }

    private static EffectMessage toMessage(Effect effect) {
        var message = EffectMessage.newBuilder();
        var filled = switch (effect) {
            case Effect.InPlace() -> message.setInPlace(InPlaceMessage.getDefaultInstance());
            case Effect.Resumed() -> message.setResumed(ResumedMessage.getDefaultInstance());
            case Effect.Remade() -> message.setRemade(RemadeMessage.getDefaultInstance());
            case Effect.Scaled(int from, int to) ->
                message.setScaled(ScaledMessage.newBuilder().setFrom(from).setTo(to));
            case Effect.TasksReplaced(int tasks, var order, int parallelism, boolean forced, var reason) -> {
                var replaced = TasksReplacedMessage.newBuilder()
                        .setTasks(tasks)
                        .setStartFirst(order == Rollout.Order.START_FIRST)
                        .setParallelism(parallelism)
                        .setForcedStopFirst(forced);
                reason.map(ORDER_REASON::toMessage).ifPresent(replaced::setDefaultReason);
                yield message.setTasksReplaced(replaced);
            }
        };
        return filled.build();
    }

    private static Effect read(EffectMessage message) throws DecodeException {
        return switch (message.getEffectCase()) {
            case IN_PLACE -> Effect.IN_PLACE;
            case RESUMED -> new Effect.Resumed();
            case REMADE -> new Effect.Remade();
            case SCALED ->
                new Effect.Scaled(
                        message.getScaled().getFrom(), message.getScaled().getTo());
            case TASKS_REPLACED -> {
                var replaced = message.getTasksReplaced();
                boolean hasReason = replaced.hasDefaultReason()
                        && replaced.getDefaultReason() != OrderReasonMessage.ORDER_REASON_OLDER_NODE;
                yield new Effect.TasksReplaced(
                        replaced.getTasks(),
                        replaced.getStartFirst() ? Rollout.Order.START_FIRST : Rollout.Order.STOP_FIRST,
                        replaced.getParallelism(),
                        replaced.getForcedStopFirst(),
                        Decoding.when(hasReason, replaced.getDefaultReason(), ORDER_REASON::fromMessage));
            }
            case EFFECT_NOT_SET -> throw DecodeException.fromNewerVersion("an unknown effect of a change");
        };
    }

    private static FieldChangeMessage toMessage(FieldChange field) {
        var message = FieldChangeMessage.newBuilder()
                .setField(field.path())
                .setKind(FIELD_KIND.toMessage(field.id().kind()))
                .setKindName(field.id().name())
                .setHidden(field.hidden())
                .setReplacesTasks(field.replacesTasks());
        field.before().ifPresent(message::setBefore);
        field.after().ifPresent(message::setAfter);
        return message.build();
    }

    private static FieldChange read(FieldChangeMessage message) throws DecodeException {
        return new FieldChange(
                message.getField(),
                Decoding.when(message.hasBefore(), message.getBefore()),
                Decoding.when(message.hasAfter(), message.getAfter()),
                message.getHidden(),
                message.getReplacesTasks(),
                new FieldId(FIELD_KIND.fromMessage(message.getKind()), message.getKindName()));
    }
}
