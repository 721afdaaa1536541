package io.stackctl.wire;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Unwritten;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.wire.proto.ForeignWriterMessage;
import io.stackctl.wire.proto.HostPortMessage;
import io.stackctl.wire.proto.PhaseMessage;
import io.stackctl.wire.proto.StatusMessage;
import io.stackctl.wire.proto.TaskActivityMessage;
import io.stackctl.wire.proto.TaskWarningMessage;
import io.stackctl.wire.proto.UnwrittenMessage;
import io.stackctl.wire.proto.UnwrittenMountMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Converts the task statuses that agents report to and from messages. */
public final class StatusCodec {
    private static final EnumTable<Phase, PhaseMessage> PHASE = EnumTable.of(Phase.class, PhaseMessage.class, "PHASE_");
    private static final EnumTable<Unwritten, UnwrittenMessage> UNWRITTEN =
            EnumTable.of(Unwritten.class, UnwrittenMessage.class, "UNWRITTEN_");

    private StatusCodec() {}

    public static StatusMessage toMessage(Status status) {
        var message = StatusMessage.newBuilder()
                .setPhase(PHASE.toMessage(status.phase()))
                .setAt(Scalars.toMessage(status.at()))
                .setMessage(status.message())
                .addAllOpenPorts(status.ports().open())
                .addAllClosedPorts(status.ports().closed())
                .addAllUnreachablePorts(status.ports().unreachable())
                .addAllIncidentalPorts(status.ports().incidental())
                .setNoListeners(status.ports().none())
                .addAllUdpPorts(status.ports().udp())
                .setPassedCheck(status.health().passed())
                .setActivity(toMessage(status.activity().kind()));
        status.ports()
                .bindings()
                .forEach(binding -> message.addListenerBindingsBuilder()
                        .setPort(binding.port())
                        .setAddress(binding.address()));
        status.typedError().ifPresent(error -> TaskReasonCodec.write(error, message));
        // Since format 13, an ignored failure is encoded as a warning with a mark.
        List<TaskWarning> warnings = status.shownWarnings();
        if (status.failureIgnored()) {
            message.addIgnoredFailures(0);
        }
        warnings.forEach(warning -> message.addWarningKinds(toMessage(warning.kind())));
        for (int index = 0; index < warnings.size(); index++) {
            ForeignWriter writer = warnings.get(index).writer().orElse(null);
            if (writer != null) {
                message.addForeignWriters(ForeignWriterMessage.newBuilder()
                        .setWarning(index)
                        .setContainer(writer.container())
                        .setVolume(writer.volume()));
            }
        }
        status.health().failedCheck().ifPresent(message::setFailedCheck);
        if (status.held() != impliesHold(status.phase(), status.ports())) {
            message.setHeld(status.held());
        }
        status.unwritten()
                .forEach((path, seen) ->
                        message.addUnwrittenBuilder().setPath(path).setObservation(UNWRITTEN.toMessage(seen)));
        status.exitCode().ifPresent(message::setExitCode);
        status.container().ifPresent(message::setContainer);
        status.runningSince().map(Scalars::toMessage).ifPresent(message::setRunningSince);
        status.hostPorts()
                .forEach(port -> message.addHostPorts(HostPortMessage.newBuilder()
                        .setTarget(port.target())
                        .setPublished(port.published())
                        .setProtocol(PortCodec.PROTOCOL.toMessage(port.protocol()))));
        return message.setHalted(status.processExited())
                .addAllWarnings(status.warnings())
                .addAllAnonymousVolumes(Pairs.toMessages(status.anonymousVolumes()))
                .addAllWrittenStorage(Pairs.toMessages(status.writtenStorage()))
                .build();
    }

    private static TaskWarningMessage toMessage(TaskWarning.Kind kind) {
        return switch (kind) {
            case FOREIGN_WRITER -> TaskWarningMessage.TASK_WARNING_UNTYPED;
            case OUTDATED_SOCKET -> TaskWarningMessage.TASK_WARNING_OUTDATED_SOCKET;
            case OTHER -> TaskWarningMessage.TASK_WARNING_OTHER;
        };
    }

    private static TaskWarning warning(TaskWarningMessage kind, String text) throws DecodeException {
        return switch (kind) {
            case TASK_WARNING_UNTYPED -> LegacyTaskText.warning(text);
            case TASK_WARNING_OUTDATED_SOCKET -> new TaskWarning(TaskWarning.Kind.OUTDATED_SOCKET, text);
            case TASK_WARNING_OTHER -> TaskWarning.other(text);
            case UNRECOGNIZED -> throw new DecodeException("unknown kind of task warning: upgrade this node");
        };
    }

    private static TaskActivityMessage toMessage(TaskActivity.Kind kind) {
        return switch (kind) {
            case ROUTINE -> TaskActivityMessage.TASK_ACTIVITY_ROUTINE;
            case WAITING -> TaskActivityMessage.TASK_ACTIVITY_WAITING;
            case PROCESS_STARTED -> TaskActivityMessage.TASK_ACTIVITY_PROCESS_STARTED;
        };
    }

    private static TaskActivity.Kind activityKind(StatusMessage message) throws DecodeException {
        return switch (message.getActivity()) {
            case TASK_ACTIVITY_UNTYPED -> LegacyTaskText.activityKind(message.getMessage());
            case TASK_ACTIVITY_ROUTINE -> TaskActivity.Kind.ROUTINE;
            case TASK_ACTIVITY_WAITING -> TaskActivity.Kind.WAITING;
            case TASK_ACTIVITY_PROCESS_STARTED -> TaskActivity.Kind.PROCESS_STARTED;
            case UNRECOGNIZED -> throw DecodeException.fromNewerVersion("a task activity of an unknown kind");
        };
    }

    public static Status fromMessage(StatusMessage message) throws DecodeException {
        return Decoding.decode(message, StatusCodec::read);
    }

    static Status read(StatusMessage message) throws DecodeException {
        Phase phase = PHASE.fromMessage(message.getPhase());
        ListeningPorts ports = ports(message);
        return new Status(
                phase,
                Scalars.fromMessage(message.getAt()),
                new TaskActivity(activityKind(message), message.getMessage()),
                Decoding.when(message.hasError(), message, TaskReasonCodec::readError),
                Decoding.when(message.hasExitCode(), message.getExitCode()),
                Decoding.when(message.hasContainer(), message.getContainer()),
                Decoding.when(message.hasRunningSince(), message.getRunningSince(), Scalars::fromMessage),
                Decoding.each(message.getHostPortsList(), StatusCodec::hostPort),
                message.getHalted(),
                warnings(message),
                Pairs.fromMessages(message.getAnonymousVolumesList()),
                Pairs.fromMessages(message.getWrittenStorageList()),
                unwritten(message),
                ports,
                HealthResults.of(
                        Decoding.when(message.hasFailedCheck(), message.getFailedCheck()), message.getPassedCheck()),
                message.hasHeld() ? message.getHeld() : impliesHold(phase, ports),
                IntStream.range(0, message.getWarningsCount()).anyMatch(index -> marksIgnoredFailure(message, index)));
    }

    private static SortedMap<String, Unwritten> unwritten(StatusMessage message) throws DecodeException {
        var mounts = new TreeMap<String, Unwritten>();
        for (UnwrittenMountMessage mount : message.getUnwrittenList()) {
            mounts.put(mount.getPath(), UNWRITTEN.fromMessage(mount.getObservation()));
        }
        return mounts;
    }

    /** This is the only way in which formats before 14 express a hold. */
    private static boolean impliesHold(Phase phase, ListeningPorts ports) {
        return phase == Phase.STARTING && ports.isKnown();
    }

    private static ListeningPorts ports(StatusMessage message) {
        var ports = new ListeningPorts(
                message.getOpenPortsList(),
                message.getClosedPortsList(),
                message.getUnreachablePortsList(),
                message.getIncidentalPortsList(),
                message.getUdpPortsList(),
                message.getListenerBindingsList().stream()
                        .map(binding -> new ListeningPorts.Binding(binding.getPort(), binding.getAddress()))
                        .toList(),
                message.getNoListeners());
        // Most stored tasks share this instance.
        return ports.equals(ListeningPorts.UNKNOWN) ? ListeningPorts.UNKNOWN : ports;
    }

    private static List<TaskWarning> warnings(StatusMessage message) throws DecodeException {
        var warnings = new ArrayList<TaskWarning>();
        for (int index = 0; index < message.getWarningsCount(); index++) {
            TaskWarningMessage kind = index < message.getWarningKindsCount()
                    ? message.getWarningKinds(index)
                    : TaskWarningMessage.TASK_WARNING_UNTYPED;
            warnings.add(warning(kind, message.getWarnings(index)));
        }
        for (ForeignWriterMessage writer : message.getForeignWritersList()) {
            int index = writer.getWarning();
            if (index < 0 || index >= warnings.size()) {
                throw new DecodeException("a foreign writer refers to warning " + index + ", which does not exist");
            }
            warnings.set(
                    index,
                    new ForeignWriter(writer.getContainer(), writer.getVolume())
                            .warning()
                            .withText(message.getWarnings(index)));
        }
        return IntStream.range(0, warnings.size())
                .filter(index -> !marksIgnoredFailure(message, index))
                .mapToObj(warnings::get)
                .toList();
    }

    /** Formats before 13 hold only the text of the warning. */
    private static boolean marksIgnoredFailure(StatusMessage message, int index) {
        boolean untyped = index >= message.getWarningKindsCount()
                || message.getWarningKinds(index) == TaskWarningMessage.TASK_WARNING_UNTYPED;
        return message.getIgnoredFailuresList().contains(index)
                || (untyped && message.getWarnings(index).equals(TaskWarning.IGNORED_FAILURE.text()));
    }

    private static Status.HostPort hostPort(HostPortMessage message) throws DecodeException {
        return new Status.HostPort(
                message.getTarget(), message.getPublished(), PortCodec.PROTOCOL.fromMessage(message.getProtocol()));
    }
}
