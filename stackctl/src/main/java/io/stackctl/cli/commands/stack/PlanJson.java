package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.Responses.Preview;
import io.stackctl.inspect.SpecDetails;
import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outage;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.rollout.OrderReason;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Renders a plan as a JSON document, omitting values that may be secret. */
final class PlanJson {
    private final LinkedHashMap<String, Value> fields = new LinkedHashMap<>();

    private PlanJson() {}

    static String of(Preview preview, List<String> notes, boolean showValues, PlanHazards hazards) {
        var plan = preview.plan();
        var json = new PlanJson()
                .put("stack", Value.of(plan.stack()))
                .put("plan", Value.of(plan.id()))
                .put("from", Value.of(plan.from()))
                .put("to", Value.of(plan.to()))
                .put("changes", Value.of(plan.to() != plan.from()))
                .put("steps", items(plan.steps(), step -> step(step, showValues)))
                .put(
                        "drift",
                        items(
                                plan.drift(),
                                drift -> drift.field()
                                        .map(FreeTextFields.redaction(showValues))
                                        .map(PlanJson::field)
                                        .orElseGet(() -> new PlanJson().put("removed", Value.of(true)))
                                        .put("service", Value.of(drift.service()))
                                        .value()))
                .put("notes", items(notes, Value::of))
                .put("warnings", items(preview.warnings(), Value::of))
                .put("data_loss", items(plan.dataLoss(), PlanJson::loss))
                .put("hazards", items(hazards.all(), hazard -> hazard(hazard, hazards.isAccepted(hazard))))
                .put("unchecked", items(preview.uncheckedServices(), Value::of))
                .put(
                        "volumes",
                        items(
                                plan.placement().volumes(),
                                volume -> new PlanJson()
                                        .put("name", Value.of(volume.name()))
                                        .put("nodes", Value.of(volume.nodes()))
                                        .put("new_nodes", Value.of(volume.newNodes()))
                                        .value()))
                .put(
                        "placed",
                        items(
                                plan.placement().nodes(),
                                count -> new PlanJson()
                                        .put("node", Value.of(count.node()))
                                        .put("tasks", Value.of(count.tasks()))
                                        .value()))
                .put(
                        "waiting",
                        items(
                                plan.placement().waiting(),
                                waiting -> new PlanJson()
                                        .put("service", Value.of(waiting.service()))
                                        .put("tasks", Value.of(waiting.tasks()))
                                        .put("reason", Value.of(waiting.reason()))
                                        .value()));
        json.put(
                "on_failure",
                items(
                        plan.failureActions(),
                        action -> new PlanJson()
                                .put("service", Value.of(action.service()))
                                .put("action", Value.of(action.action().name().toLowerCase(Locale.ROOT)))
                                .put("reason", Value.of(action.reason().name().toLowerCase(Locale.ROOT)))
                                .value()));
        json.put("rehearsal", preview.forecast().map(PlanJson::rehearsal).orElseGet(Value::nothing));
        json.put("downtime", downtime(preview.downtime()));
        return Json.indented(json.value()) + "\n";
    }

    private static Value step(PlanStep step, boolean showValues) {
        var redaction = FreeTextFields.redaction(showValues);
        var json = new PlanJson()
                .put("kind", Value.of(step.subject().kind().text()))
                .put("name", Value.of(step.subject().name()))
                .put("id", Value.of(step.subject().id()));
        switch (step) {
            case PlanStep.Create(var _, int tasks) ->
                json.put("action", Value.of("create")).put("tasks", Value.of(tasks));
            case PlanStep.Remove(var _, int tasks, var _) ->
                json.put("action", Value.of("remove")).put("tasks", Value.of(tasks));
            case PlanStep.Keep(var _, var reason) ->
                json.put(
                        "action",
                        Value.of(
                                switch (reason) {
                                    case UNCHANGED -> "unchanged";
                                    case NOT_IN_FILES -> "keep";
                                }));
            case PlanStep.NewVersion(var _, var before, var after, var usedBy, var files) -> {
                // A config's version is a plain hash, against which a password in its content could be guessed.
                boolean hidden = !showValues && step.subject().kind() == ObjectKind.CONFIG;
                json.put("action", Value.of("new-version"))
                        .put("before", Value.of(hidden ? FieldChange.HIDDEN : before))
                        .put("after", Value.of(hidden ? FieldChange.HIDDEN : after))
                        .put("used_by", Value.of(usedBy));
                if (!files.isEmpty()) {
                    json.put("files", items(files, file -> field(file).value()));
                }
            }
            case PlanStep.Change(var _, var changed, var effect) ->
                json.put("action", Value.of("change"))
                        .put("effect", Value.of(PlanPrinter.effect(effect)))
                        .put("tasks_replaced", Value.of(replacedTasks(effect)))
                        .put(
                                "order",
                                effect instanceof Effect.TasksReplaced replaced ? order(replaced) : Value.nothing())
                        .put(
                                "fields",
                                items(
                                        changed,
                                        field -> field(redaction.apply(field)).value()));
        }
        return json.value();
    }

    private static Value order(Effect.TasksReplaced effect) {
        Optional<OrderReason> reason = effect.defaultReason();
        return new PlanJson()
                .put("value", Value.of(SpecDetails.word(effect.order())))
                .put("reason", Value.of(reason.map(SpecDetails::word).orElse("spec")))
                .put("message", valueOrNull(reason.map(OrderReason::text)))
                .put("lacks_room", Value.of(effect.forcedStopFirst()))
                .value();
    }

    private static Value rehearsal(Forecast forecast) {
        return new PlanJson()
                .put("result", Value.of(forecast.extent().name().toLowerCase(Locale.ROOT)))
                .put("nodes_may_differ", Value.of(forecast.nodesMayDiffer()))
                .put("services", items(forecast.services(), PlanJson::taskChanges))
                .value();
    }

    private static Value taskChanges(Forecast.TaskChanges tasks) {
        return new PlanJson()
                .put("name", Value.of(tasks.service()))
                .put("added", Value.of(tasks.added()))
                .put("replaced", Value.of(tasks.replaced()))
                .put("removed", Value.of(tasks.removed()))
                .put("stopped_first", Value.of(tasks.stoppedFirst()))
                .put("lacks_nodes", Value.of(tasks.lacksNodes()))
                .value();
    }

    private static Value downtime(Downtime downtime) {
        return new PlanJson()
                .put("checked", Value.of(downtime.checked()))
                .put("outages", items(downtime.outages(), PlanJson::outage))
                .value();
    }

    private static Value outage(Outage outage) {
        return new PlanJson()
                .put("service", Value.of(outage.service()))
                .put("kind", Value.of(outage.kind().text()))
                .put("addresses", Value.of(outage.addresses()))
                .put("network", valueOrNull(outage.network()))
                .put("successor", valueOrNull(outage.successor()))
                .put("remedy", valueOrNull(outage.remedy().map(Outage.Remedy::text)))
                .put("message", Value.of(outage.message()))
                .value();
    }

    private static Value hazard(Hazard hazard, boolean accepted) {
        return new PlanJson()
                .put("token", Value.of(hazard.token()))
                .put("kind", Value.of(hazard.kind().text()))
                .put("harm", Value.of(hazard.harm()))
                .put("remedies", Value.of(hazard.remedies()))
                .put("accepted", Value.of(accepted))
                .value();
    }

    private static Value loss(DataLoss loss) {
        return new PlanJson()
                .put("kind", Value.of(loss.kind().text()))
                .put("service", Value.of(loss.service()))
                .put("path", Value.of(loss.path()))
                .put("volume", Value.of(loss.volume()))
                .put("nodes", Value.of(loss.nodes()))
                .put("cause", Value.of(loss.cause()))
                .put("recovery", Value.of(loss.recovery()))
                .value();
    }

    private static long replacedTasks(Effect effect) {
        return effect instanceof Effect.TasksReplaced replaced ? replaced.tasks() : 0;
    }

    private static PlanJson field(FieldChange field) {
        return new PlanJson()
                .put("field", Value.of(field.path()))
                .put("before", valueOrNull(field.before()))
                .put("after", valueOrNull(field.after()))
                .put("hidden", Value.of(field.hidden()))
                .put("replaces_tasks", Value.of(field.replacesTasks()));
    }

    private static Value valueOrNull(Optional<String> text) {
        return text.map(present -> Value.of(present)).orElseGet(Value::nothing);
    }

    private static <T> Value items(List<T> list, Function<T, Value> mapper) {
        return new Value.Items(list.stream().map(mapper).toList());
    }

    private PlanJson put(String name, Value value) {
        fields.put(name, value);
        return this;
    }

    private Value value() {
        return new Value.Struct(fields);
    }
}
