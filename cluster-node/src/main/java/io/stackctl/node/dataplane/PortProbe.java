package io.stackctl.node.dataplane;

import io.stackctl.view.Frontend;
import java.util.Optional;

/** Checks whether this node can serve a published port. */
public interface PortProbe {
    /** Treats every port as free. */
    PortProbe ALL_FREE = _ -> Optional.empty();

    /** Returns one line for the user that explains why the port is unavailable; empty if it is served or free. */
    Optional<String> unavailableReason(Frontend frontend);
}
