package io.stackctl.cli.commands.stack;

import io.stackctl.outage.Downtime;
import java.util.ArrayList;
import java.util.List;

/** Words the outages that a rehearsal has shown. */
final class DowntimeText {
    private DowntimeText() {}

    static List<String> outages(Downtime downtime) {
        return downtime.outages().stream()
                .map(outage -> "! downtime: " + outage.message())
                .toList();
    }

    /** A deploy prints no plan that could say what was not checked, so these lines do. */
    static List<String> ofDeploy(Downtime downtime) {
        var lines = new ArrayList<>(outages(downtime));
        if (!downtime.checked()) {
            lines.add("! this rollout was not rehearsed to its end, so it may cause unannounced downtime");
        }
        return lines;
    }
}
