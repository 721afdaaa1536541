package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Lets tests in other packages convert a parsed command's repository settings without a cluster. */
public final class RepositorySettingsCheck {
    private RepositorySettingsCheck() {}

    public static void check(CommandSpec command) throws CommandException {
        for (CommandSpec mixin : command.mixins().values()) {
            if (mixin.userObject() instanceof RepositorySettings settings) {
                var _ = settings.policy(Optional.of("schedule=@daily"));
            }
        }
    }
}
