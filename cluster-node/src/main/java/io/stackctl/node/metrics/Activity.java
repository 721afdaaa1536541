package io.stackctl.node.metrics;

import java.util.Locale;

/** What a manager was doing when it hit a bug. */
public enum Activity {
    REQUEST("handling a request"),
    REPORT("processing a node's report"),
    RECONCILE("reconciling"),
    COMMIT("committing changes"),
    PUBLISH("computing the desired node state"),
    ASSIGN("sending assignments to a node"),
    EVENTS("deriving events");

    private final String description;

    Activity(String description) {
        this.description = description;
    }

    /** Returns the text that follows "internal error while" in error messages. */
    public String description() {
        return description;
    }

    /** The value of the metrics' {@code activity} label. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
