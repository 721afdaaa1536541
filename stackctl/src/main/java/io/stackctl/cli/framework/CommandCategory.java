package io.stackctl.cli.framework;

import java.util.List;

/** The sections of {@code stackctl --help} and of the CLI reference. Every visible top-level command is in one. */
public enum CommandCategory {
    COMMON("Common", "deploy diff status ls services ps logs exec rollback rm doctor"),
    MANAGEMENT("Management", "backup cluster config context image network node secret service stack swarm volume"),
    RELEASE("Release", "history promote abort stop start restart scale rebalance"),
    MONITORING("Monitoring", "dashboard events notify top inspect info"),
    CONTAINER("Container", "run attach cp port-forward"),
    COMPOSE("Compose File", "validate explain convert export import"),
    OTHER("Other", "completion version help dial-stdio");

    private final String title;
    private final String commands;

    CommandCategory(String title, String commands) {
        this.title = title;
        this.commands = commands;
    }

    /** Returns the section's heading, such as {@code Common Commands}. */
    public String title() {
        return title + " Commands";
    }

    public List<String> commands() {
        return List.of(commands.split(" ", -1));
    }
}
