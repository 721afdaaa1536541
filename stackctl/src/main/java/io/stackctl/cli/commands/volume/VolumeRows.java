package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.listing.Filters;
import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The output of {@code stackctl volume ls}, which has a row for each copy, and of {@code volume inspect}. */
public final class VolumeRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Name}}\t{{.Node}}\t{{.Status}}\t{{.Size}}\t{{.Services}}",
            "{{.Name}}",
            "name: {{.Name}}\nnode: {{.Node}}\nstatus: {{.Status}}\nsize: {{.Size}}\n",
            "Name",
            "VOLUME NAME",
            "Node",
            "NODE",
            "NodeID",
            "NODE ID",
            "Status",
            "STATUS",
            "Size",
            "SIZE",
            "Services",
            "USED BY",
            "Stack",
            "STACK",
            "Driver",
            "DRIVER",
            "Mountpoint",
            "MOUNTPOINT",
            "Labels",
            "LABELS",
            "LastBackup",
            "LAST BACKUP",
            "Standby",
            "STANDBY",
            "LastWrite",
            "LAST WRITE",
            "UniqueWrites",
            "UNIQUE WRITES");

    private static final List<String> STATUSES =
            List.of("current", "old", "incomplete", "moving", "receiving", "untracked");

    private VolumeRows() {}

    /** The columns LAST BACKUP and STANDBY appear only in a cluster that uses those features, and LAST WRITE and UNIQUE WRITES in one with leftovers. */
    static Layout layout(boolean backups, boolean standbys, boolean lastWrites, boolean leftovers) {
        var table = LAYOUT.table()
                + (backups ? "\t{{.LastBackup}}" : "")
                + (standbys ? "\t{{.Standby}}" : "")
                + (lastWrites ? "\t{{.LastWrite}}" : "")
                + (leftovers ? "\t{{.UniqueWrites}}" : "");
        return new Layout(table, LAYOUT.quiet(), LAYOUT.raw(), LAYOUT.headers());
    }

    public static Filters filters(List<String> flags) {
        var filters = Filters.parse(flags, "dangling", "driver", "label", "name", "node", "service", "stack", "status");
        filters.requireOneOf("dangling", List.of("true", "false", "1", "0"));
        filters.requireOneOf("status", STATUSES);
        return filters;
    }

    /**
     * {@code oncePerVolume} keeps only the first matching copy of each volume, so that a list of names has no
     * duplicates.
     */
    public static List<Value.Struct> of(
            List<VolumeState> volumes,
            Filters filters,
            boolean oncePerVolume,
            BiFunction<String, VolumeState.Copy, String> backupAge,
            Instant now) {
        return volumes.stream()
                .sorted(NaturalOrder.by(VolumeState::name))
                .flatMap(volume -> copies(volume).stream()
                        .filter(copy -> matches(volume, copy, filters))
                        .limit(oncePerVolume ? 1 : Long.MAX_VALUE)
                        .map(copy -> row(volume, copy, backupAge.apply(volume.name(), copy), now)))
                .toList();
    }

    private static List<VolumeState.Copy> copies(VolumeState volume) {
        return volume.copies().stream()
                .sorted(NaturalOrder.by(VolumeState.Copy::hostname))
                .toList();
    }

    private static boolean matches(VolumeState volume, VolumeState.Copy copy, Filters filters) {
        var services = services(volume, copy);
        return filters.anyMatch("name", volume.name()::contains)
                && filters.anyMatch("node", node -> node.equals(copy.hostname()) || node.equals(copy.nodeId()))
                && filters.anyMatch("driver", copy.driver()::equals)
                && filters.anyMatch("stack", volume.stack()::equals)
                && filters.anyMatch("service", services::contains)
                && filters.anyMatch("status", copy.status()::equalsIgnoreCase)
                && filters.anyMatch(
                        "dangling", value -> (value.equals("true") || value.equals("1")) == services.isEmpty())
                && filters.allLabelsMatch("label", copy.labels());
    }

    private static List<String> services(VolumeState volume, VolumeState.Copy copy) {
        return List.of("old", "incomplete").contains(copy.status()) ? List.of() : volume.services();
    }

    private static Value.Struct row(VolumeState volume, VolumeState.Copy copy, String backupAge, Instant now) {
        return new RowBuilder()
                .put("Name", volume.name())
                .put("Node", copy.hostname())
                .put("NodeID", copy.nodeId())
                .put("Status", status(copy))
                .put("Size", size(copy))
                .put("Services", String.join(",", services(volume, copy)))
                .put("Stack", volume.stack())
                .put("LastBackup", backupAge)
                .put("UniqueWrites", uniqueWrites(volume, copy))
                .put(
                        "LastWrite",
                        copy.lastWrite()
                                .filter(_ -> volume.isLeftover(copy))
                                .map(time -> Cells.ago(time, now))
                                .orElse(""))
                .put(
                        "Standby",
                        copy.isCurrent()
                                ? volume.standby().map(StandbyRows::summary).orElse("")
                                : "")
                .put("Driver", copy.driver())
                .put(
                        "Mountpoint",
                        copy.details().map(VolumeState.Details::mountpoint).orElse(""))
                .put("Labels", Cells.labels(copy.labels()))
                .put("Label", Cells.labelLookup(copy.labels()))
                .row();
    }

    private static String status(VolumeState.Copy copy) {
        if (copy.status().equals(VolumeCopies.STANDBY)) {
            return copy.status();
        }
        return copy.status()
                + (!copy.responded() ? " (no response)" : copy.details().isEmpty() ? " (missing)" : "");
    }

    /** Empty unless the copy is a leftover. */
    private static String uniqueWrites(VolumeState volume, VolumeState.Copy copy) {
        if (!volume.isLeftover(copy)) {
            return "";
        }
        return copy.redundant() ? "none" : "possible";
    }

    private static String size(VolumeState.Copy copy) {
        return copy.size().map(bytes -> ByteSizes.rounded(bytes, 1)).orElse("N/A");
    }

    /** One line about a copy, such as {@code shop_data on node1 (current, 38MiB)}. */
    public static String describe(String volume, VolumeState.Copy copy) {
        return volume + " on " + copy.hostname() + " (" + status(copy)
                + (copy.size().isPresent() ? ", " + size(copy) : "") + ")";
    }

    public static Value.Struct details(VolumeState volume) {
        var fields = new Fields()
                .put("Name", Value.of(volume.name()))
                .put("Stack", Value.of(volume.stack()))
                .put("Services", Value.of(volume.services()))
                .objects(
                        "Copies",
                        copies(volume),
                        copy -> details(copy).put("UniqueWrites", Value.of(uniqueWrites(volume, copy))));
        volume.standby().ifPresent(standby -> fields.object("Standby", StandbyRows.details(standby)));
        return fields.value();
    }

    /** The size is -1 if it is unknown, as in the Docker Engine API. */
    private static Fields details(VolumeState.Copy copy) {
        return new Fields()
                .put("Node", Value.of(copy.hostname()))
                .put("NodeID", Value.of(copy.nodeId()))
                .put("Status", Value.of(copy.status()))
                .put("Responded", Value.of(copy.responded()))
                .put("Exists", Value.of(copy.details().isPresent()))
                .put("Size", Value.of(copy.size().orElse(-1L).longValue()))
                .put("Driver", Value.of(copy.driver()))
                .put(
                        "Mountpoint",
                        Value.of(copy.details()
                                .map(VolumeState.Details::mountpoint)
                                .orElse("")))
                .put(
                        "CreatedAt",
                        Value.of(copy.details()
                                .map(VolumeState.Details::createdAt)
                                .orElse("")))
                .put(
                        "LastWriteAt",
                        Value.of(copy.lastWrite().map(Instant::toString).orElse("")))
                .put("Labels", Value.of(copy.labels()))
                .put(
                        "Options",
                        Value.of(
                                copy.details().map(VolumeState.Details::options).orElse(Map.of())));
    }

    public static String pretty(VolumeState volume) {
        var text = new StringBuilder("Name:     " + volume.name() + "\nStack:    " + volume.stack() + "\nUsed by:  "
                + String.join(", ", volume.services()) + "\nCopies:\n");
        copies(volume)
                .forEach(copy -> text.append(' ')
                        .append(describe(volume.name(), copy))
                        .append(volume.isLeftover(copy) ? ", unique writes: " + uniqueWrites(volume, copy) : "")
                        .append('\n'));
        volume.standby().map(StandbyRows::pretty).ifPresent(text::append);
        return text.toString();
    }
}
