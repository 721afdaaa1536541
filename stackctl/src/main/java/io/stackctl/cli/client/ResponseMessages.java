package io.stackctl.cli.client;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.outage.Downtime;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.DowntimeCodec;
import io.stackctl.wire.ForecastCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.QuarantineCodec;
import io.stackctl.wire.ResponseCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.proto.ContentSummaryMessage;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.ListContentsReply;
import io.stackctl.wire.proto.ListServicesReply;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.PlanStepMessage;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.ServiceStateMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.TaskMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts a manager's protobuf messages to records. */
public final class ResponseMessages {
    private ResponseMessages() {}

    static StackStatus status(StackStatusMessage message) throws DecodeException {
        return new StackStatus(
                new Revision(message.getRevision()),
                message.getName(),
                StackCodec.fromMessage(message.getPhase()),
                message.getStackRevision(),
                services(message.getServicesList()),
                nodes(message.getNodesList()),
                Nanos.instant(message.getAt()),
                message.hasWhyBack() ? Optional.of(message.getWhyBack()) : Optional.empty(),
                StackCodec.rollback(message));
    }

    static List<ServiceState> services(List<ServiceStateMessage> messages) throws DecodeException {
        var services = new ArrayList<ServiceState>();
        for (ServiceStateMessage message : messages) {
            var tasks = new ArrayList<Task>();
            for (TaskMessage task : message.getTasksList()) {
                tasks.add(ResponseCodec.task(task));
            }
            Optional<String> stack = message.hasStackName() ? Optional.of(message.getStackName()) : Optional.empty();
            services.add(new ServiceState(
                    ResponseCodec.service(message.getService()),
                    ResponseCodec.spec(message.getSpec()),
                    tasks,
                    stack,
                    message.hasPreviousSpec()
                            ? Optional.of(ResponseCodec.spec(message.getPreviousSpec()))
                            : Optional.empty(),
                    Pairs.fromMessages(message.getVirtualAddressesList()),
                    message.hasQuarantine()
                            ? Optional.of(QuarantineCodec.fromMessage(message.getQuarantine()))
                            : Optional.empty(),
                    message.getStalledRestoresList()));
        }
        return services;
    }

    static List<Node> nodes(List<NodeMessage> messages) throws DecodeException {
        var nodes = new ArrayList<Node>();
        for (NodeMessage message : messages) {
            nodes.add(ResponseCodec.node(message));
        }
        return nodes;
    }

    static Responses.DeployResult deployResult(DeployReply reply) throws DecodeException {
        var losses = new ArrayList<DataLoss>();
        for (var message : reply.getDataLossList()) {
            losses.add(ResponseCodec.dataLoss(message));
        }
        return new Responses.DeployResult(
                new Revision(reply.getRevision()),
                reply.getStackRevision(),
                reply.getChanged(),
                steps(reply.getStepsList()),
                List.copyOf(reply.getWarningsList()),
                List.copyOf(reply.getUncheckedList()),
                List.copyOf(losses),
                reply.hasDowntime() ? DowntimeCodec.read(reply.getDowntime()) : Downtime.NONE);
    }

    static Responses.RollbackResult rollbackResult(DeployReply reply) throws DecodeException {
        return new Responses.RollbackResult(
                deployResult(reply),
                reply.hasRollbackPlan() ? Optional.of(preview(reply.getRollbackPlan())) : Optional.empty(),
                Optional.of(new Responses.RollbackResult.Remainder(
                                reply.getRemainder(), reply.getRemainderAdviceList()))
                        .filter(left -> !left.reason().isEmpty()));
    }

    static Responses.Preview preview(PlanMessage reply) throws DecodeException {
        return new Responses.Preview(
                ResponseCodec.plan(reply),
                List.copyOf(reply.getWarningsList()),
                List.copyOf(reply.getUncheckedList()),
                ResponseCodec.unresolvedImages(reply),
                ForecastCodec.read(reply),
                DowntimeCodec.read(reply.getDowntime()),
                Optional.of(reply.getFailure()).filter(text -> !text.isEmpty()));
    }

    static Responses.ServiceChangeResult service(ServiceReply reply) throws DecodeException {
        return new Responses.ServiceChangeResult(
                new Revision(reply.getRevision()),
                reply.getId(),
                reply.getName(),
                reply.getVersion(),
                reply.getChanged(),
                steps(reply.getStepsList()),
                List.copyOf(reply.getWarningsList()),
                List.copyOf(reply.getUncheckedList()));
    }

    private static List<PlanStep> steps(List<PlanStepMessage> messages) throws DecodeException {
        var steps = new ArrayList<PlanStep>();
        for (var message : messages) {
            steps.add(ResponseCodec.step(message));
        }
        return List.copyOf(steps);
    }

    static List<Responses.StackSummary> stacks(ListStacksReply reply) throws DecodeException {
        var stacks = new ArrayList<Responses.StackSummary>();
        for (var message : reply.getStacksList()) {
            stacks.add(new Responses.StackSummary(ResponseCodec.stack(message.getStack()), message.getServices()));
        }
        return stacks;
    }

    static Responses.Services services(ListServicesReply reply) throws DecodeException {
        return new Responses.Services(
                services(reply.getServicesList()), nodes(reply.getNodesList()), List.copyOf(reply.getNotFoundList()));
    }

    static Responses.Tasks tasks(ListTasksReply reply) throws DecodeException {
        Map<SpecKey, ServiceSpec> specs = new TreeMap<>();
        for (var message : reply.getSpecsList()) {
            var key = new SpecKey(new ServiceId(message.getServiceId()), new SpecVersion(message.getVersion()));
            specs.put(key, ResponseCodec.spec(message.getSpec()));
        }
        return new Responses.Tasks(
                services(reply.getServicesList()),
                specs,
                nodes(reply.getNodesList()),
                List.copyOf(reply.getNotFoundList()),
                Set.copyOf(reply.getPinnedVolumesList()));
    }

    static Responses.Contents contents(ListContentsReply reply) {
        return new Responses.Contents(
                reply.getContentsList().stream().map(ResponseMessages::content).toList(),
                List.copyOf(reply.getNotFoundList()));
    }

    private static Responses.StoredContent content(ContentSummaryMessage message) {
        return new Responses.StoredContent(
                message.getId(),
                message.getName(),
                message.hasStackName() ? Optional.of(message.getStackName()) : Optional.empty(),
                Pairs.fromMessages(message.getLabelsList()),
                message.getVersion(),
                Nanos.instant(message.getCreatedAt()),
                Bytes.of(message.getContent().toByteArray()),
                List.copyOf(message.getUsedByList()));
    }

    static Responses.LoggedLine line(LogLine message) {
        return new Responses.LoggedLine(
                message.getTaskId(),
                message.getServiceId(),
                message.getNodeId(),
                Nanos.instant(message.getNanos()),
                message.getStderr(),
                Bytes.of(message.getText().toByteArray()));
    }
}
