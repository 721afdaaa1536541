package io.stackctl.cli.client;

import java.util.Optional;

/** The cluster that a command is about to change. */
public interface ChangeTarget {
    /** Returns why the command must not change this cluster; empty if it may. */
    Optional<String> objection();

    /** Called from any thread, whenever the cluster responds to a change that it has accepted. */
    void onChange();
}
