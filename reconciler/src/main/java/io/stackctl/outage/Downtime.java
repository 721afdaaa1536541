package io.stackctl.outage;

import java.util.List;

/**
 * What a deploy would make unavailable if every new task works.
 *
 * @param checked whether the whole rollout was rehearsed; if not, there may be further outages
 */
public record Downtime(boolean checked, List<Outage> outages) {
    public static final Downtime NONE = new Downtime(true, List.of());
    public static final Downtime UNKNOWN = new Downtime(false, List.of());

    public Downtime {
        outages = List.copyOf(outages);
    }
}
