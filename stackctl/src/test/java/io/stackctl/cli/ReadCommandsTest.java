package io.stackctl.cli;

import static io.stackctl.cli.Samples.NODE_A;
import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.task;
import static io.stackctl.cli.Samples.taskOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.proto.LogLine;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ReadCommandsTest {
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void fill() {
        cluster.stacks.add("shop");
        cluster.services.add(service("web-10").task(serving(1)).build());
        cluster.services.add(service("web-2")
                .image("hub.example/app:1@sha256:abc")
                .maxPerNode(2)
                .ports(new PortSpec(
                        80, Optional.of(8080), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.empty()))
                .task(serving(1).id("aaaaaaaaaaaaaaaaaaaaaaaaa").born(101))
                .task(task(1, Phase.FAILED)
                        .desired(Desired.SHUTDOWN)
                        .error("a long error that docker would have cut\nafter thirty letters"))
                .task(task(2, Phase.NEW).on(Optional.empty()).waiting("no suitable node (2 nodes: no memory)"))
                .build());
        cluster.services.add(service("agent")
                .mode(new Mode.Global())
                .task(serving(taskOn(NODE_A, Phase.RUNNING)))
                .build());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void stacksAreListedInNaturalOrder() {
        assertThat(CommandRun.of(cluster, "ls").out()).isEqualTo("NAME      SERVICES\ndemo      3\nshop      0\n");
        assertThat(CommandRun.of(cluster, "stack", "list", "--format", "{{json .}}")
                        .out())
                .isEqualTo("{\"Name\":\"demo\",\"Services\":\"3\"}\n{\"Name\":\"shop\",\"Services\":\"0\"}\n");
    }

    @Test
    void servicesShowModeReplicasAndPorts() {
        assertThat(CommandRun.of(cluster, "services", "demo").out().lines())
                .containsExactly(
                        "ID           NAME          MODE         REPLICAS               IMAGE               PORTS",
                        "sid-agent    demo_agent    global       1/1                    app:1               ",
                        "sid-web-2    demo_web-2    replicated   1/2 (max 2 per node)   hub.example/app:1   *:8080->80/tcp",
                        "sid-web-10   demo_web-10   replicated   1/2                    app:1               ");
        assertThat(CommandRun.of(cluster, "services", "-q", "-f", "mode=global", "demo")
                        .out())
                .isEqualTo("sid-agent\n");
    }

    @Test
    void servicesOfAnUnknownStackAreNoErrorAsWithDocker() {
        var run = CommandRun.of(cluster, "services", "dmo");
        assertThat(run.code()).isZero();
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isEqualTo("Nothing found in stack: dmo (did you mean demo?)\n");
    }

    @Test
    void tasksOfASlotStandTogetherAndTheirErrorsAreWhole() {
        assertThat(CommandRun.of(cluster, "ps", "--format", "table {{.Name}}\\t{{.CurrentState}}\\t{{.Error}}", "demo")
                        .out()
                        .lines()
                        .map(String::stripTrailing))
                .containsExactly(
                        "NAME                   CURRENT STATE                ERROR",
                        "demo_agent.id-node-a   Running about a minute ago",
                        "demo_web-2.1           Running about a minute ago",
                        " \\_ demo_web-2.1       Failed about a minute ago    \"a long error that docker would"
                                + " have cut after thirty letters\"",
                        "demo_web-2.2           Pending about a minute ago   \"no suitable node (2 nodes: no"
                                + " memory)\"",
                        "demo_web-10.1          Running about a minute ago");
    }

    @Test
    void whatTheEngineCannotDoForATaskIsReportedBesideTheTable() {
        var before = CommandRun.of(cluster, "ps", "demo");
        assertThat(before.err()).isEmpty();
        var web = service("web-10");
        for (int number = 1; number <= 6; number++) {
            web.task(serving(number).warning("no limit of memory", "no limit of pids"));
        }
        cluster.services.set(0, web.build());
        var run = CommandRun.of(cluster, "ps", "demo");
        assertThat(run.err()).isEqualTo("""
                        WARNING: demo_web-10.1, demo_web-10.2, demo_web-10.3, demo_web-10.4 and 2 more: no limit of memory
                        WARNING: demo_web-10.1, demo_web-10.2, demo_web-10.3, demo_web-10.4 and 2 more: no limit of pids
                        """);
        assertThat(run.out().lines().findFirst()).isEqualTo(before.out().lines().findFirst());
        var one = CommandRun.of(cluster, "ps", "-f", "name=demo_web-10.6", "--format", "{{.Warnings}}", "demo");
        assertThat(one.out()).isEqualTo("no limit of memory; no limit of pids\n");
        assertThat(one.err()).isEmpty();
    }

    @Test
    void aTaskThatCameToAnotherNodeThanItsDataIsNamed() {
        var volume = new MountSpec.Volume(
                Optional.of("demo_data"),
                "/data",
                false,
                false,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty());
        var before = serving(1)
                .on(Optional.of(NODE_A.id()))
                .desired(Desired.SHUTDOWN)
                .born(90);
        cluster.services.set(
                0, service("db").mounts(volume).task(before).task(serving(1)).build());
        assertThat(CommandRun.of(cluster, "ps", "demo").err())
                .isEqualTo(
                        "WARNING: demo_db.1: previously ran on node-a; its data in volume demo_data is still on that node\n");
    }

    @Test
    void tasksAreFilteredAndNothingIsCutWhenNoTerminalReads() {
        assertThat(CommandRun.of(cluster, "ps", "-q", "-f", "name=demo_web-2.1", "-f", "desired-state=running", "demo")
                        .out())
                .isEqualTo("aaaaaaaaaaaaaaaaaaaaaaaaa\n");
        assertThat(CommandRun.of(
                                cluster,
                                "ps",
                                "--no-resolve",
                                "-f",
                                "node=node-a",
                                "--format",
                                "{{.Name}} {{.Node}}",
                                "demo")
                        .out())
                .isEqualTo("sid-agent.id-node-a id-node-a\n");
    }

    @Test
    void theNodeOfTheDaemonIsCalledSelfInFiltersToo() {
        assertThat(CommandRun.of(cluster, "ps", "-f", "node=self", "--format", "{{.Name}} {{.Node}}", "demo")
                        .out())
                .isEqualTo("demo_agent.id-node-a node-a\n");
    }

    @Test
    void anyObjectIsInspectedByItsNameOrId() {
        assertThat(CommandRun.of(
                                cluster,
                                "inspect",
                                "-f",
                                "{{.ServiceID}} {{.Slot}} {{.Status.State}} {{.Status.ContainerStatus.ContainerID}}"
                                        + " {{.Spec.ContainerSpec.Image}} {{.DesiredState}}",
                                "aaaaaaaaaaaaaaaaaaaaaaaaa")
                        .out())
                .isEqualTo("sid-web-2 1 running container hub.example/app:1@sha256:abc running\n");
        assertThat(CommandRun.of(cluster, "inspect", "-f", "{{.ID}}", "demo_agent", "node-b")
                        .out())
                .isEqualTo("sid-agent\nid-node-b\n");
        var missing = CommandRun.of(cluster, "inspect", "--type", "node", "demo_agent");
        assertThat(missing.out()).isEqualTo("[]\n");
        assertThat(missing.err()).startsWith("no such object: demo_agent\n");
        assertThat(missing.code()).isEqualTo(1);
        assertThat(CommandRun.of(cluster, "inspect", "web-").err()).contains("task web- is ambiguous (");
    }

    @Test
    void tasksOfAnUnknownStackAreAnError() {
        cluster.services.clear();
        var run = CommandRun.of(cluster, "ps", "demo");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("nothing found in stack: demo\n");
    }

    @Test
    void nodesShowWhoRespondsAndWhoLeads() {
        assertThat(CommandRun.of(cluster, "node", "ls").out().lines().map(String::stripTrailing))
                .containsExactly(
                        "ID            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION",
                        "id-node-a *   node-a     Ready     Active         Leader           20.10.24",
                        "id-node-b     node-b     Ready     Active         Reachable        20.10.24");
        assertThat(CommandRun.of(cluster, "node", "ls", "-o", "json").out())
                .contains("\"Self\": true", "\"Hostname\": \"node-b\"");
        assertThat(CommandRun.of(cluster, "node", "ls", "--format", "{{.TLSStatus}}")
                        .out())
                .isEqualTo("Ready\nNeeds Rotation\n");
    }

    @Test
    void infoNamesAnEngineThatDoesNotRespond() {
        assertThat(CommandRun.of(cluster, "info").out())
                .contains("Swarm: active\n NodeID: id-node-a\n", " Problem: permission denied\n");
        assertThat(CommandRun.of(cluster, "info", "-f", "{{.Swarm.LocalNodeState}}")
                        .out())
                .isEqualTo("active\n");
    }

    @Test
    void infoHasTheSwarmPartOfDockers() {
        assertThat(CommandRun.of(cluster, "info").out()).contains("""
                 Default Address Pool: 10.0.0.0/8
                 SubnetSize: 24
                 Subnets In Use: 3 of 65536
                 Orchestration:
                  Task History Retention Limit: 5
                 Raft:
                  Snapshot Interval: 10000
                  Number of Old Snapshots to Retain: 0
                  Heartbeat Tick: 1
                  Election Tick: 10
                 Dispatcher:
                  Heartbeat Period: 5 seconds
                 CA Configuration:
                  Expiry Duration: 3 months
                  External CAs:
                    cfssl: https://ca.example
                 Autolock Managers: false
                 Root Rotation In Progress: false
                 Revision: 0
                 Node Address: 192.0.2.1
                 Manager Addresses:
                  192.0.2.1:2377
                  192.0.2.2:2377
                """);
        assertThat(CommandRun.of(
                                cluster,
                                "info",
                                "-f",
                                "{{.Swarm.NodeAddr}} {{.Swarm.Cluster.Spec.Dispatcher.HeartbeatPeriod}}")
                        .out())
                .isEqualTo("192.0.2.1 5000000000\n");
    }

    @Test
    void logsNameSlotTaskAndNodeAndKeepTheStreamsApart() {
        cluster.lines.add(FakeCluster.line("aaaaaaaaaaaaaaaaaaaaaaaaa", false, "hello"));
        cluster.lines.add(FakeCluster.line("aaaaaaaaaaaaaaaaaaaaaaaaa", true, "oops\n"));
        var run = CommandRun.of(cluster, "logs", "demo");
        assertThat(run.out()).isEqualTo("demo_web-2.1.aaaaaaaaaaaa@node-b    | hello\n");
        assertThat(run.err()).isEqualTo("demo_web-2.1.aaaaaaaaaaaa@node-b    | oops\n");
        assertThat(CommandRun.of(cluster, "logs", "--raw", "-t", "demo_web-2").out())
                .isEqualTo(START + " hello\n");
        assertThat(CommandRun.of(cluster, "logs", "demo_web-3").err())
                .isEqualTo("no such task or service: demo_web-3 (did you mean demo_web-2?)\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "demo_web-2.1.aaaaaaaaaaaaaaaaaaaaaaaaa",
                "demo_web-2.1.aaaaaaaaaaaa",
            })
    void aTaskIsFoundByTheNameOfItsContainer(String name) {
        assertThat(CommandRun.of(cluster, "service", "logs", name).err()).isEmpty();
        assertThat(cluster.logsRequested.getLast().getTargetsList()).containsExactly("aaaaaaaaaaaaaaaaaaaaaaaaa");
    }

    @Test
    void theNameOfATaskMeansAllThatHadIt() {
        assertThat(CommandRun.of(cluster, "logs", "demo_web-2.1").err()).isEmpty();
        assertThat(cluster.logsRequested.getLast().getTargetsList())
                .containsExactly("aaaaaaaaaaaaaaaaaaaaaaaaa", "web-2-1-100");
    }

    @Test
    void aNodeWhoseLogsAreMissingIsNamedAndFailsOnlyWhenRequested() {
        cluster.lines.add(FakeCluster.line("aaaaaaaaaaaaaaaaaaaaaaaaa", false, "hello"));
        cluster.lines.add(
                LogLine.newBuilder().setWarning("node node-c is not available").build());
        var run = CommandRun.of(cluster, "logs", "demo");
        assertThat(run.out()).isEqualTo("demo_web-2.1.aaaaaaaaaaaa@node-b    | hello\n");
        assertThat(run.err()).isEqualTo("warning: incomplete log stream: node node-c is not available\n");
        assertThat(run.code()).isZero();
        assertThat(CommandRun.of(cluster, "logs", "--strict", "demo").code()).isEqualTo(1);
    }

    @Test
    void aWrongTemplateIsOneLineAndEndsWithOne() {
        var run = CommandRun.of(cluster, "ls", "--format", "{{.Nam}}");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("template: can't evaluate field Nam; available fields: .Name, .Services\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network ls -qf dangling=TRUE",
                "network ls -qf scope=Swarm",
                "network ls -qf type=Custom",
                "node ls -qf role=Manager -f role=Worker",
                "node ls -qf membership=Accepted"
            })
    void keywordFiltersIgnoreCase(String line) {
        assertThat(CommandRun.of(cluster, line.split(" ", -1)).out())
                .isNotEmpty()
                .isEqualTo(CommandRun.of(cluster, line.toLowerCase(Locale.ROOT).split(" ", -1))
                        .out());
    }

    @Test
    void topQueriesAFailedNodeAgain() throws InterruptedException {
        var top = Thread.ofVirtual().start(() -> CommandRun.onTerminal(80, Optional.of(cluster), "top", "demo_agent"));
        try {
            Await.until("the node is queried again", Duration.ofMinutes(2), () -> cluster.execCalls.get() > 1);
        } finally {
            top.interrupt();
            top.join();
        }
    }

    @Test
    void topNamesANodeThatSendsNoSamples() {
        cluster.execHangs = true;

        assertThat(CommandRun.of(cluster, "top", "--no-stream", "demo_agent").err())
                .contains("did not report its usage in time");
    }
}
