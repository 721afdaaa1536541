package io.stackctl.cli.framework;

/** A command whose behavior depends on which of its names was typed. */
public interface AliasAware {
    /** Called before the command runs. */
    void invokedAs(String name);
}
