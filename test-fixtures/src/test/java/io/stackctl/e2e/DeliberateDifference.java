package io.stackctl.e2e;

import java.util.List;

/**
 * A difference from Compose that {@code docs/project-reference.md} lists under the same topic.
 *
 * @param patterns regular expressions for the lines that {@link ComposeParityTest} would otherwise report
 */
record DeliberateDifference(String topic, List<String> patterns) {
    static final List<DeliberateDifference> ALL = List.of(
            new DeliberateDifference(
                    "A failed migration",
                    "migration / failing migration / app state: 0 running <> 1 running",
                    "migration / failing migration / app page: .none. <> code-2 variable-2 started on migration-1"),
            new DeliberateDifference(
                    "A slow first start",
                    "slow / (first start|changed variable|up after (crash|reboot|removal)) / command: failed <> succeeded"),
            new DeliberateDifference(
                    "A changed bound file or config",
                    "(settings|site|source) / changed (code|config) / (app|web) starts: 0 <> 1",
                    "site / changed config / web setting: config-1 <> config-2"),
            new DeliberateDifference(
                    "Files outside volumes",
                    "restart / [a-z ]+ / always files outside volumes: 1 2 [0-9 ]+ <> (9|9 10|11|11 12|14)"),
            new DeliberateDifference(
                    "The name of a service with replicas", "replicas / [a-z ]+ / client addresses: 2 <> 1"),
            new DeliberateDifference(
                    "`pre_stop`",
                    "shutdown / changed variable / redis new events: saved post_start <> pre_stop saved post_start"),
            new DeliberateDifference(
                    "Anonymous volumes after `rm`",
                    "queue / up after removal / redis records: 16 <> 1 2 3 4 9 10 11 12 14 16",
                    "source / up after removal / app modules: config-2 <> config-1"),
            new DeliberateDifference(
                    "Bound directories after `rm --volumes`",
                    "source / up without volumes / app records (in the data directory|beside the source): 1 2 [0-9 ]+ <> 18"));

    DeliberateDifference(String topic, String... patterns) {
        this(topic, List.of(patterns));
    }
}
