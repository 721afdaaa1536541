package io.stackctl.cli.usage;

import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.usage.TopCommand.Grouping;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rows of {@code stackctl top}, sorted by CPU usage, highest first. */
final class UsageRows {
    static final Layout LAYOUT = Layout.of(
            "{{.Name}}\t{{.Node}}\t{{.CPUPerc}}\t{{.MemUsage}}\t{{.Tasks}}",
            "{{.Name}}",
            "name: {{.Name}}\ncpu: {{.CPUPerc}}\nmemory: {{.MemUsage}}",
            "Name",
            "NAME",
            "Node",
            "NODE",
            "CPUPerc",
            "CPU %",
            "MemUsage",
            "MEMORY",
            "Tasks",
            "TASKS");

    private final Grouping grouping;
    private final UsageSamples samples;
    private final Map<NodeId, String> hostnames;
    private final Map<String, Sum> sums = new TreeMap<>();

    private static final class Sum {
        private final Set<String> nodes = new TreeSet<>();
        private double cpus;
        private long memory;
        private long memoryLimit;
        private int tasks;
    }

    private UsageRows(Grouping grouping, UsageSamples samples, Map<NodeId, String> hostnames) {
        this.grouping = grouping;
        this.samples = samples;
        this.hostnames = hostnames;
    }

    static List<Value.Struct> of(
            List<ServiceState> services, Grouping grouping, UsageSamples samples, Map<NodeId, String> hostnames) {
        var rows = new UsageRows(grouping, samples, hostnames);
        for (var service : services) {
            service.tasks().stream().filter(task -> task.phase().started()).forEach(task -> rows.add(service, task));
        }
        return rows.sorted();
    }

    private void add(ServiceState service, Task task) {
        var node = task.node().map(id -> hostnames.getOrDefault(id, id.value())).orElse("");
        var name = switch (grouping) {
            case TASK -> service.name() + "." + task.slot().suffix();
            case SERVICE -> service.name();
            case NODE -> node;
        };
        var usage = samples.usageOf(task.id());
        if (usage.isEmpty()) {
            return;
        }
        var sum = sums.computeIfAbsent(name, _ -> new Sum());
        sum.nodes.add(node);
        sum.cpus += usage.get().cpus();
        sum.memory += usage.get().memory();
        sum.memoryLimit = grouping == Grouping.TASK ? usage.get().memoryLimit() : 0;
        sum.tasks++;
    }

    private List<Value.Struct> sorted() {
        var rows = new ArrayList<>(sums.entrySet());
        rows.sort(Comparator.comparingDouble((Map.Entry<String, Sum> row) -> -row.getValue().cpus)
                .thenComparing(Map.Entry::getKey));
        return rows.stream().map(row -> row(row.getKey(), row.getValue())).toList();
    }

    private static Value.Struct row(String name, Sum sum) {
        var memory = ByteSizes.rounded(sum.memory, 1);
        return new RowBuilder()
                .put("Name", name)
                .put("Node", sum.nodes.size() == 1 ? sum.nodes.iterator().next() : sum.nodes.size() + " nodes")
                .put("CPUPerc", String.format(Locale.ROOT, "%.1f%%", 100 * sum.cpus))
                .put("MemUsage", sum.memoryLimit == 0 ? memory : memory + " / " + ByteSizes.rounded(sum.memoryLimit, 1))
                .put("Tasks", Integer.toString(sum.tasks))
                .row();
    }
}
