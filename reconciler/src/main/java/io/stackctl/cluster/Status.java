package io.stackctl.cluster;

import io.stackctl.cluster.copy.StatusCopy;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The observed status of a task's container.
 *
 * @param at when the leader processed the report
 * @param activity what the task is doing within its phase
 * @param typedError why the task ended or cannot proceed
 * @param exitCode the exit code of the main process, once it has exited
 * @param container the engine's container ID
 * @param runningSince when the leader first learned that the task was running
 * @param hostPorts the host ports that the engine assigned for host-mode ports
 * @param processExited whether the process has exited while the engine is unresponsive; the task serves no traffic and
 *     may later be reported as ended or lost
 * @param typedWarnings problems that do not stop the task, such as a limit that the engine does not enforce;
 *     at most {@link Limits#STATUS_WARNINGS}, each a sentence
 * @param anonymousVolumes the engine's names for the container's anonymous volumes, including those of the image, by path
 * @param writtenStorage by path, the volume or the host path in which the node has found the task's data
 * @param unwritten by path, the writable mounts that the node has seen unwritten
 * @param ports where the task was last seen to listen
 * @param held whether the agent has reported the task as running, and the leader keeps it starting because it lacks a
 *     port; only {@code rollout.PortReadiness} sets this
 * @param failureIgnored whether the leader has decided that the task counts as finished although it failed
 */
public record Status(
        Phase phase,
        Instant at,
        TaskActivity activity,
        Optional<TaskError> typedError,
        Optional<Integer> exitCode,
        Optional<String> container,
        Optional<Instant> runningSince,
        List<HostPort> hostPorts,
        boolean processExited,
        List<TaskWarning> typedWarnings,
        SortedMap<String, String> anonymousVolumes,
        SortedMap<String, String> writtenStorage,
        SortedMap<String, Unwritten> unwritten,
        ListeningPorts ports,
        HealthResults health,
        boolean held,
        boolean failureIgnored) {
    /** The start of {@link #error} while a task that fails its health check keeps running. */
    public static final String UNHEALTHY = "unhealthy";

    /**
     * The {@link #message} of a starting task whose container runs and whose {@code post_start} hooks have finished.
     * Any other message names what the task still waits for. Older daemon versions report this text for the whole
     * STARTING phase.
     */
    public static final String PROCESS_STARTED = "starting";

    private static final int HOST_PORT_LENGTH = 10;
    private static final SortedMap<String, String> NO_VOLUMES = Immutable.emptyMap();
    private static final SortedMap<String, Unwritten> NO_OBSERVATIONS = Immutable.emptyMap();

    /** A host port that is mapped to the task. */
    public record HostPort(int target, int published, io.stackctl.spec.PortSpec.Protocol protocol) {}

    public Status {
        held = held && phase == Phase.STARTING;
        hostPorts = List.copyOf(hostPorts);
        typedWarnings = typedWarnings.size() <= Limits.STATUS_WARNINGS
                ? List.copyOf(typedWarnings)
                : List.copyOf(typedWarnings.subList(0, Limits.STATUS_WARNINGS));
        anonymousVolumes =
                anonymousVolumes.isEmpty() ? NO_VOLUMES : Immutable.sorted((Map<String, String>) anonymousVolumes);
        writtenStorage = writtenStorage.isEmpty() ? NO_VOLUMES : Immutable.sorted((Map<String, String>) writtenStorage);
        unwritten = unwritten.isEmpty() ? NO_OBSERVATIONS : Immutable.sorted((Map<String, Unwritten>) unwritten);
    }

    /** Creates a status without written storage, ports or health results. */
    public Status(
            Phase phase,
            Instant at,
            TaskActivity activity,
            Optional<TaskError> typedError,
            Optional<Integer> exitCode,
            Optional<String> container,
            Optional<Instant> runningSince,
            List<HostPort> hostPorts,
            boolean processExited,
            List<TaskWarning> typedWarnings,
            SortedMap<String, String> anonymousVolumes) {
        this(
                phase,
                at,
                activity,
                typedError,
                exitCode,
                container,
                runningSince,
                hostPorts,
                processExited,
                typedWarnings,
                anonymousVolumes,
                NO_VOLUMES,
                NO_OBSERVATIONS,
                ListeningPorts.UNKNOWN,
                HealthResults.NONE,
                false,
                false);
    }

    /** A status whose message adds nothing to the phase. */
    public static Status of(Phase phase, Instant at, String message) {
        return new Status(
                phase,
                at,
                TaskActivity.routine(message),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                NO_VOLUMES);
    }

    /** A short description of the phase, such as {@code preparing}. */
    public String message() {
        return activity.text();
    }

    /** Whether {@link #typedError} is of the given type. */
    public boolean hasError(Class<? extends TaskError> type) {
        return typedError().filter(type::isInstance).isPresent();
    }

    /** The text of {@link #typedError}. */
    public Optional<String> error() {
        return typedError.map(TaskError::text);
    }

    /** The warnings for users: a note on an ignored failure, and then {@link #typedWarnings}. */
    public List<TaskWarning> shownWarnings() {
        return failureIgnored
                ? Stream.concat(Stream.of(TaskWarning.IGNORED_FAILURE), typedWarnings.stream())
                        .toList()
                : typedWarnings;
    }

    /** The texts of {@link #shownWarnings}. */
    public List<String> warnings() {
        List<TaskWarning> shown = shownWarnings();
        return shown.isEmpty()
                ? List.of()
                : shown.stream().map(TaskWarning::text).toList();
    }

    public Status withFailureIgnored() {
        return StatusCopy.of(this).failureIgnored(true).build();
    }

    /** Whether the container runs but fails its health check. Only a project's tasks stay in that state. */
    public boolean unhealthy() {
        return phase.started() && hasError(TaskError.Unhealthy.class);
    }

    /** The {@link #ports}, unless the agent is still waiting for the task to open them, when they show nothing yet. */
    public ListeningPorts portsSinceReady() {
        return held || phase.compareTo(Phase.RUNNING) >= 0 ? ports : ListeningPorts.UNKNOWN;
    }

    /** The approximate serialized length. */
    public int characters() {
        int characters = message().length()
                + error().map(String::length).orElse(0)
                + health.failedCheck().map(String::length).orElse(0)
                + hostPorts.size() * HOST_PORT_LENGTH;
        for (String warning : warnings()) {
            characters += warning.length();
        }
        for (String path : unwritten.keySet()) {
            characters += path.length();
        }
        return characters + characters(anonymousVolumes) + characters(writtenStorage);
    }

    private static int characters(Map<String, String> volumes) {
        int characters = 0;
        for (var volume : volumes.entrySet()) {
            characters += volume.getKey().length() + volume.getValue().length();
        }
        return characters;
    }

    /**
     * Merges a later report. The report takes precedence, but does not clear the container ID, the start time, the ports
     * or a passed check. A hold ends only with the starting phase.
     */
    Status merge(Status report) {
        var since = runningSince.or(() -> report.phase == Phase.RUNNING ? Optional.of(report.at) : report.runningSince);
        return new Status(
                report.phase,
                report.at,
                report.activity,
                report.typedError,
                report.exitCode.or(() -> exitCode),
                report.container.or(() -> container),
                since,
                report.hostPorts.isEmpty() ? hostPorts : report.hostPorts,
                report.processExited,
                report.typedWarnings,
                report.anonymousVolumes.isEmpty() ? anonymousVolumes : report.anonymousVolumes,
                report.writtenStorage.isEmpty() ? writtenStorage : report.writtenStorage,
                report.unwritten,
                report.ports.isKnown() || !portsSinceReady().isKnown() ? report.ports : ports,
                HealthResults.of(report.health.failedCheck(), report.health.passed() || health.passed()),
                report.held || held,
                failureIgnored);
    }

    /**
     * Whether both differ at most in their time, their ports, health, hold and unwritten mounts, and the types of their texts. An agent that
     * was upgraded from 2.0.0 has saved only the texts, so it may repeat a report with other types.
     */
    boolean showsSameAs(Status other) {
        return message().equals(other.message())
                && error().equals(other.error())
                && warnings().equals(other.warnings())
                && StatusCopy.of(this)
                        .at(other.at)
                        .activity(other.activity)
                        .typedError(other.typedError)
                        .typedWarnings(other.typedWarnings)
                        .ports(other.ports)
                        .health(other.health)
                        .held(other.held)
                        .unwritten(other.unwritten)
                        .build()
                        .equals(other);
    }

    Status withTime(Instant when) {
        return StatusCopy.of(this).at(when).build();
    }

    /** Returns a copy that records that the process has exited while the engine is unresponsive. */
    public Status halt() {
        return StatusCopy.of(this).processExited(true).build();
    }

    /** Returns a copy in a later phase, keeping the container details. */
    public Status moved(Phase later, Instant when, String text) {
        return withPhase(later, when, TaskActivity.routine(text));
    }

    /** Returns a copy in the same or a later phase, keeping the container details but not a failed check's output. */
    public Status withPhase(Phase later, Instant when, TaskActivity next) {
        return StatusCopy.of(this)
                .phase(later)
                .at(when)
                .activity(next)
                .health(health.withFailedCheck(Optional.empty()))
                .processExited(false)
                .build();
    }

    public Status withTypedWarnings(List<TaskWarning> warnings) {
        return StatusCopy.of(this).typedWarnings(warnings).build();
    }

    /** Returns this report as the leader records it instead, with everything that the agent has observed. */
    public Status judgedAs(Phase judged, TaskActivity shown, Optional<TaskError> reason) {
        return StatusCopy.of(this)
                .phase(judged)
                .activity(shown)
                .typedError(reason)
                .build();
    }

    public Status withPorts(ListeningPorts observed) {
        return StatusCopy.of(this).ports(observed).build();
    }

    public Status withHealth(HealthResults results) {
        return StatusCopy.of(this).health(results).build();
    }

    public Status withHold(boolean isHeld) {
        return StatusCopy.of(this).held(isHeld).build();
    }

    public Status withWrittenStorage(SortedMap<String, String> storage) {
        return storage.equals(writtenStorage)
                ? this
                : StatusCopy.of(this).writtenStorage(storage).build();
    }

    public Status withUnwritten(SortedMap<String, Unwritten> mounts) {
        return mounts.equals(unwritten)
                ? this
                : StatusCopy.of(this).unwritten(mounts).build();
    }

    public Status withAnonymousVolumes(SortedMap<String, String> volumes) {
        return StatusCopy.of(this).anonymousVolumes(volumes).build();
    }
}
