package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.output.Durations;
import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** How the {@code volume} commands show a standby. */
final class StandbyRows {
    private StandbyRows() {}

    /** Such as {@code node2, 12 seconds ago}. Any state other than ready is added. */
    static String summary(VolumeStandby standby) {
        if (standby.copy().isEmpty()) {
            return standby.state();
        }
        var copy = standby.copy().get();
        return copy.hostname() + ", " + age(copy) + (standby.isReady() ? "" : " (" + standby.state() + ")");
    }

    static String dataTime(VolumeStandby.Copy copy) {
        return time(copy.dataAt()) + " (" + age(copy) + ")";
    }

    static Fields details(VolumeStandby standby) {
        var fields = new Fields()
                .put("State", Value.of(standby.state()))
                .put("Failover", Value.of(failoverMode(standby)))
                .put("Group", Value.of(standby.group()))
                .put("Error", Value.of(standby.error()));
        standby.copy()
                .ifPresent(copy -> fields.put("Node", Value.of(copy.hostname()))
                        .put("NodeID", Value.of(copy.nodeId()))
                        .put("DataAt", Value.of(copy.dataAt().toString()))
                        .put("AgeSeconds", Value.of(copy.age().toSeconds())));
        standby.lastFailover().ifPresent(last -> fields.object("LastFailover", details(last)));
        return fields;
    }

    private static Fields details(VolumeStandby.Failover failover) {
        return new Fields()
                .put("From", Value.of(failover.from()))
                .put("To", Value.of(failover.to()))
                .put("DataAt", Value.of(failover.dataAt().toString()))
                .put("At", Value.of(failover.at().toString()));
    }

    static String pretty(VolumeStandby standby) {
        var text = new StringBuilder("Standby:\n")
                .append(line("State", standby.state()))
                .append(line("Failover", failoverMode(standby)))
                .append(line("Group", String.join(", ", standby.group())));
        standby.copy()
                .ifPresent(
                        copy -> text.append(line("Node", copy.hostname())).append(line("Data from", dataTime(copy))));
        if (!standby.error().isEmpty()) {
            text.append(line("Error", standby.error()));
        }
        standby.lastFailover()
                .ifPresent(last -> text.append(line(
                        "Last failover",
                        "%s, from %s to %s, with the data from %s"
                                .formatted(time(last.at()), last.from(), last.to(), time(last.dataAt())))));
        return text.toString();
    }

    private static String line(String name, String value) {
        return " %-15s%s\n".formatted(name + ":", value);
    }

    private static String failoverMode(VolumeStandby standby) {
        return standby.automatic() ? "auto" : "manual";
    }

    private static String age(VolumeStandby.Copy copy) {
        return Durations.human(copy.age()).toLowerCase(Locale.ROOT) + " ago";
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
