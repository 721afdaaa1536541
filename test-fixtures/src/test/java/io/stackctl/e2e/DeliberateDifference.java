package io.stackctl.e2e;

import java.util.List;

/**
 * A difference from Compose that {@code docs/reference/project-reference.md} lists under the same topic.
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
                    "The name of a service with replicas", "replicas / [a-z ]+ / client addresses: 2 <> 1"),
            new DeliberateDifference(
                    "`pre_stop`",
                    "shutdown / changed variable / redis new events: saved post_start <> pre_stop saved post_start"),
            new DeliberateDifference(
                    "Anonymous volumes after `rm`",
                    "queue / up after removal / redis records: 16 <> 1 2 3 4 9 10 11 12 14 16",
                    "source / up after removal / app modules: config-2 <> config-1"));

    /** For {@link ContainerParityTest}. */
    static final List<DeliberateDifference> OF_PROJECT_CONTAINERS = List.of(
            new DeliberateDifference(
                    "Container and host names",
                    "(Config.Hostname|env.HOSTNAME): ID <> shop-app-1",
                    "Name: /shop-application <> /shop_app.1.ID",
                    "NetworkSettings.Networks.shop_default.Aliases: .*"),
            new DeliberateDifference(
                    "Container labels",
                    "Config.Labels.com.docker.compose.(config-hash|image|oneoff|project.config_files|project.working_dir): .* <> .none.",
                    "Config.Labels.(com.docker.stack|com.docker.swarm|io.stackctl).*: .none. <> .*"),
            new DeliberateDifference(
                    "Container logs",
                    "Config.AttachStd(out|err): true <> false",
                    "HostConfig.LogConfig.Config.max-(file|size): .none. <> .*"),
            new DeliberateDifference(
                    "Sources of mounts",
                    "HostConfig.Binds: .* <> .none.",
                    "HostConfig.Mounts./(data|state|theme|private.conf).*: .none. <> .*",
                    "(HostConfig.)?Mounts./.*.Source: .*",
                    "Mounts./(data|theme).(Driver|Name|Propagation|Type): .*",
                    "Mounts./.*.Mode: (rw <> z|ro <> .none.)"),
            new DeliberateDifference(
                    "Addresses and DNS",
                    "HostConfig.Dns(Options)?: .none. <> .*",
                    "(HostConfig.)?Mounts./etc/resolv.conf.*: .none. <> .*",
                    "ResolvConfPath: .*",
                    "resolver: nameserver 127.0.0.11 (.*) <> nameserver \\S+ \\1 attempts:5",
                    "NetworkSettings.Networks.shop_default.(Gateway|IPAMConfig.IPv4Address|IPAddress|IPPrefixLen|MacAddress): .*",
                    "hosts: (.*) \\S+ ID <> \\1 \\S+ shop-app-1"),
            new DeliberateDifference("Restarts", "HostConfig.RestartPolicy.Name: always <> no", "RestartCount: 1 <> 0"),
            new DeliberateDifference(
                    "Owners and modes of files",
                    "access./(run/secrets/token|script): rw(x?) <> r\\2",
                    "owner./(run/secrets/token|script): 1000:1000 (600 <> 0:0 444|755 <> 0:0 555)",
                    "owner./private.conf: 1000:1000 600 <> 1000:0 600"));

    /** These are in {@code docs/reference/differences.md}. */
    static final List<DeliberateDifference> OF_STACK_CONTAINERS = List.of(
            new DeliberateDifference("Container labels", "Config.Labels.io.stackctl.*: .none. <> .*"),
            new DeliberateDifference("Container logs", "HostConfig.LogConfig.Config.max-(file|size): .none. <> .*"),
            new DeliberateDifference(
                    "Engine settings",
                    "Config.StopTimeout: .none. <> 3",
                    "HostConfig.Isolation: default <> .none.",
                    "HostConfig.RestartPolicy.Name: .none. <> no"),
            new DeliberateDifference(
                    "Sources of mounts",
                    "(HostConfig.)?Mounts./(etc/resolv.conf|run/secrets/token|script).*: .none. <> .*"),
            new DeliberateDifference(
                    "Addresses and DNS",
                    "HostConfig.Dns(Options)?: .none. <> .*",
                    "ResolvConfPath: .*",
                    "resolver: nameserver 127.0.0.11 (.*) <> nameserver \\S+ \\1 attempts:5",
                    "HostConfig.NetworkMode: default <> mall_default",
                    "interfaces: eth0 eth1 lo <> eth0 lo",
                    "NetworkSettings.Networks.mall_default.(Gateway|IPAMConfig.IPv4Address|IPAddress|MacAddress): .*",
                    "hosts: (.*) \\S+ ID <> \\1 \\S+ ID"));

    DeliberateDifference(String topic, String... patterns) {
        this(topic, List.of(patterns));
    }
}
