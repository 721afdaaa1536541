package io.stackctl.node.dataplane.ingress;

import java.util.Locale;

/** The transport protocol of a published port. */
public enum Protocol {
    TCP,
    UDP;

    /** Returns the name as written in compose files. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
