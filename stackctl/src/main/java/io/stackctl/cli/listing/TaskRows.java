package io.stackctl.cli.listing;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.output.PortsCell;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskWaits;
import io.stackctl.rollout.RestartRules;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Rows of {@code stackctl ps}, grouped by slot with the newest task first. */
public final class TaskRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.ID}}\t{{.Name}}\t{{.Image}}\t{{.Node}}\t{{.DesiredState}}\t{{.CurrentState}}\t{{.Error}}\t{{.Ports}}",
            "{{.ID}}",
            """
            id: {{.ID}}
            name: {{.Name}}
            image: {{.Image}}
            node: {{.Node}}
            desired_state: {{.DesiredState}}
            current_state: {{.CurrentState}}
            error: {{.Error}}
            ports: {{.Ports}}""",
            "ID",
            "ID",
            "Name",
            "NAME",
            "Image",
            "IMAGE",
            "Node",
            "NODE",
            "DesiredState",
            "DESIRED STATE",
            "CurrentState",
            "CURRENT STATE",
            "Error",
            "ERROR",
            "Ports",
            "PORTS",
            "Warnings",
            "WARNINGS");

    private static final String HISTORY_PREFIX = " \\_ ";
    private static final List<String> DESIRED_STATES =
            List.of("ready", "running", "complete", "shutdown", "remove", "accepted");

    private final Responses.Tasks response;
    private final Options options;
    private final ImageCommits commits;
    private final Map<NodeId, Node> nodes = new TreeMap<>();

    /**
     * Formatting options for the rows.
     *
     * @param truncateIds whether IDs are truncated to twelve characters
     * @param showDigests whether images keep their digest
     * @param resolve whether service and node IDs are resolved to names
     * @param markHistory whether a slot's older tasks are marked, as in table output
     * @param now the time from which ages are computed
     */
    public record Options(
            boolean truncateIds, boolean showDigests, boolean resolve, boolean markHistory, Instant now) {}

    private record NamedTask(String name, ServiceState service, Task task) {}

    private TaskRows(Responses.Tasks response, Options options, ImageCommits commits) {
        this.commits = commits;
        this.response = response;
        this.options = options;
        response.nodes().forEach(node -> nodes.put(node.id(), node));
    }

    /** Parses the {@code --filter} flags of this list. */
    public static Filters filters(List<String> flags) {
        var filters = Filters.parse(flags, "id", "name", "node", "desired-state");
        filters.requireOneOf("desired-state", DESIRED_STATES);
        return filters;
    }

    /** {@code omitted} has the IDs of tasks that get no row. */
    public static List<Value.Struct> of(
            Responses.Tasks response, Filters filters, Options options, Set<String> omitted, ImageCommits commits) {
        return new TaskRows(response, options, commits).rows(filters, omitted);
    }

    /**
     * A warning shared by running tasks. The table has no column for warnings because scripts depend on its columns.
     *
     * @param tasks the names of the tasks
     */
    public record Warning(List<String> tasks, TaskWarning.Kind kind, String text) {
        /**
         * The maximum number of names shown. Many tasks share a warning when a node lacks a feature that the service
         * needs.
         */
        private static final int MAX_NAMES = 4;

        public Warning {
            tasks = List.copyOf(tasks);
        }

        /** Formats the names, such as {@code demo_web.1, demo_web.2 and 8 more}. */
        public String names() {
            int more = tasks.size() - MAX_NAMES;
            return String.join(", ", tasks.subList(0, Math.min(tasks.size(), MAX_NAMES)))
                    + (more > 0 ? " and " + more + " more" : "");
        }
    }

    /** Returns the warnings of the listed tasks that should be running. */
    public static List<Warning> warnings(Responses.Tasks response, Filters filters, Options options) {
        var names = new LinkedHashMap<TaskWarning, List<String>>();
        var rows = new TaskRows(response, options, ImageCommits.NONE);
        for (NamedTask entry : rows.tasks(filters)) {
            if (entry.task().shouldRun()) {
                for (TaskWarning warning : rows.warnings(entry)) {
                    var key = warning.withText(Cells.oneLine(warning.text()));
                    names.computeIfAbsent(key, _ -> new ArrayList<>()).add(entry.name());
                }
            }
        }
        var warnings = new ArrayList<Warning>();
        names.forEach((warning, tasks) -> warnings.add(new Warning(tasks, warning.kind(), warning.text())));
        return warnings;
    }

    private List<Value.Struct> rows(Filters filters, Set<String> omitted) {
        var rows = new ArrayList<Value.Struct>();
        String previousName = "";
        for (NamedTask entry : tasks(filters)) {
            if (omitted.contains(entry.task().id().value())) {
                continue;
            }
            boolean older = options.markHistory() && entry.name().equals(previousName);
            previousName = entry.name();
            rows.add(row(entry, (older ? HISTORY_PREFIX : "") + entry.name()));
        }
        return rows;
    }

    private List<NamedTask> tasks(Filters filters) {
        var tasks = new ArrayList<NamedTask>();
        for (ServiceState service : response.services()) {
            for (Task task : service.tasks()) {
                var entry = new NamedTask(name(service, task), service, task);
                if (matches(entry, filters)) {
                    tasks.add(entry);
                }
            }
        }
        tasks.sort((left, right) -> {
            int order = NaturalOrder.COMPARATOR.compare(left.name(), right.name());
            return order != 0
                    ? order
                    : right.task().creationOrder().compareTo(left.task().creationOrder());
        });
        return tasks;
    }

    private boolean matches(NamedTask entry, Filters filters) {
        Task task = entry.task();
        return filters.anyMatch("id", id -> task.id().value().startsWith(id))
                && filters.anyMatch(
                        "name",
                        name -> entry.name().startsWith(name)
                                || name(entry.service(), task).startsWith(name))
                && filters.anyMatch("desired-state", state -> matches(task.desired(), state))
                && filters.anyMatch(
                        "node",
                        nameOrId -> task.node()
                                .map(id -> id.value().startsWith(nameOrId)
                                        || hostname(id).equals(nameOrId))
                                .orElse(false));
    }

    /** The filter allows {@code accepted} because Docker documents it, but no task ever has that desired state. */
    private static boolean matches(Desired desired, String state) {
        return desired.name().toLowerCase(Locale.ROOT).equals(state);
    }

    private String name(ServiceState service, Task task) {
        String name =
                options.resolve() ? service.name() : service.service().id().value();
        return name + "." + task.slot().suffix();
    }

    private Value.Struct row(NamedTask entry, String name) {
        Task task = entry.task();
        String image = spec(entry).container().image();
        return new RowBuilder()
                .put("ID", Cells.id(task.id().value(), options.truncateIds()))
                .put("Name", name)
                .put("Image", options.showDigests() ? image : commits.cell(task, spec(entry)))
                .put("Node", task.node().map(this::node).orElse(""))
                .put("DesiredState", Cells.capitalize(task.desired()))
                .put("CurrentState", state(task))
                .put("Error", error(entry))
                .put("Ports", PortsCell.ofTask(task.status().hostPorts()))
                .put("Warnings", Cells.oneLine(warningText(entry)))
                .row();
    }

    private String warningText(NamedTask entry) {
        return String.join("; ", warnings(entry).stream().map(TaskWarning::text).toList());
    }

    private List<TaskWarning> warnings(NamedTask entry) {
        var warnings = new ArrayList<>(entry.task().status().shownWarnings());
        StrandedVolumes.warning(
                        entry.task(),
                        spec(entry),
                        entry.service().tasks(),
                        response.pinnedVolumes(),
                        id -> nodes.containsKey(id) ? Optional.of(hostname(id)) : Optional.empty())
                .map(TaskWarning::other)
                .ifPresent(warnings::add);
        return warnings;
    }

    private ServiceSpec spec(NamedTask entry) {
        return Optional.ofNullable(response.specs().get(entry.task().spec()))
                .orElse(entry.service().spec());
    }

    private String node(NodeId id) {
        return options.resolve() ? hostname(id) : id.value();
    }

    private String hostname(NodeId id) {
        return Optional.ofNullable(nodes.get(id))
                .map(node -> node.description().hostname())
                .filter(name -> !name.isEmpty())
                .orElse(id.value());
    }

    /** Formats the CURRENT STATE cell. The state is shown as unknown if the task's node or its engine is down. */
    private String state(Task task) {
        var down = task.node()
                .flatMap(id -> Optional.ofNullable(nodes.get(id)))
                .filter(node -> node.status().state() == Node.State.DOWN && task.alive());
        if (down.isPresent()) {
            return "Unknown (node down) " + Cells.lowercaseAgo(down.get().updatedAt(), options.now());
        }
        if (RestartRules.isStoppedByClient(task)) {
            return "Stopped " + Cells.lowercaseAgo(task.status().at(), options.now());
        }
        if (task.status().processExited() && task.alive() && task.stopFailure().isEmpty()) {
            return "Unknown (engine down) " + Cells.lowercaseAgo(task.status().at(), options.now());
        }
        boolean pending = task.phase() == Phase.NEW && task.waiting().isPresent();
        return (pending ? "Pending" : Cells.capitalize(task.phase())) + " "
                + Cells.lowercaseAgo(task.status().at(), options.now());
    }

    /** Formats the ERROR cell. It is never truncated, because a partial error message is useless. */
    private String error(NamedTask entry) {
        Task task = entry.task();
        if (task.awaitsNextRun(options.now())) {
            return "\"next run in " + Durations.brief(Duration.between(options.now(), task.notBefore())) + "\"";
        }
        return task.status()
                .error()
                .or(() -> task.alive() ? task.waiting() : Optional.empty())
                .or(() -> TaskWaits.reason(task, entry.service().tasks(), options.now()))
                .or(() -> unmetHostname(entry))
                .map(error -> "\"" + Cells.oneLine(error) + "\"")
                .orElse("");
    }

    /**
     * Explains a task that was stopped because its host was renamed. The state does not record why a task was stopped,
     * so only the last task of a slot gets this reason.
     */
    private Optional<String> unmetHostname(NamedTask entry) {
        Task task = entry.task();
        if (task.phase() != Phase.SHUTDOWN) {
            return Optional.empty();
        }
        return task.node()
                .flatMap(id -> Optional.ofNullable(nodes.get(id)))
                .filter(node -> !node.description().hostname().isEmpty())
                .flatMap(node -> spec(entry).placement().constraints().stream()
                        .filter(constraint -> constraint.key().equalsIgnoreCase("node.hostname"))
                        .filter(entry.service().spec().placement().constraints()::contains)
                        .filter(constraint -> !Constraints.matches(constraint, node))
                        .findFirst()
                        .map(constraint -> "its node is now named "
                                + node.description().hostname() + ", which does not meet the constraint " + constraint))
                .filter(_ -> isLastOfItsSlot(entry));
    }

    private static boolean isLastOfItsSlot(NamedTask entry) {
        Task task = entry.task();
        return entry.service().tasks().stream()
                .noneMatch(other -> other.slot().equals(task.slot())
                        && other.creationOrder().compareTo(task.creationOrder()) > 0);
    }
}
