package io.stackctl.cli.framework;

import picocli.CommandLine.Model.CommandSpec;

/** A command that adds options programmatically, beyond those it declares with annotations. */
public interface SpecCustomizer {
    /** Called after the command has been added to the tree and has inherited the global options. */
    void customize(CommandSpec spec);
}
