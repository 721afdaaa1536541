package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which volumes and copies {@code rm --volumes} and {@code volume move} act on. */
@Tag("slow")
class VolumeSelectionTest {
    private static final Map<String, String> OF_SHOP = Map.of("com.docker.stack.namespace", "shop");

    @TempDir
    private Path directory = Path.of("");

    private final FakeVolumes volumes = new FakeVolumes(() -> directory);
    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("alpine:latest");
        cluster.engine().useVolumes(volumes);
        cluster.upgradeAgent();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void removingAStackKeepsExternalAndSharedVolumes() throws IOException {
        // The stack created "adopted" before it declared it as external.
        List.of("shop_data", "shop_shared", "adopted").forEach(name -> volumes.create(name, OF_SHOP));
        deploy(
                "shop",
                "[data:/data, shared:/shared, adopted:/adopted]",
                "{data: {}, shared: {}, adopted: {external: true}}");
        deploy("other", "[shop_shared:/shared]", "{shop_shared: {external: true}}");

        assertThat(good("rm --volumes --yes shop").err())
                .contains("Keeping volume shop_shared, which is also used by other_db");
        assertThat(volumes.byName).containsOnlyKeys("adopted", "shop_shared");
    }

    @Test
    void deletingFollowsTheLatestDeclarationAfterAPlainRm() throws IOException {
        List.of("shop_released", "shop_passed").forEach(name -> volumes.create(name, OF_SHOP));
        volumes.create("shop_taken", Map.of());
        var mounts = "[released:/released, taken:/taken%s]";
        deploy(
                "shop",
                mounts.formatted(", passed:/passed"),
                "{released: {}, passed: {}, taken: {external: true, name: shop_taken}}");
        deploy(
                "shop",
                mounts.formatted(""),
                "{released: {external: true, name: shop_released}, taken: {}}\nx-accept: ['detach:shop_passed']");
        deploy("other", "[data:/data]", "{data: {name: shop_passed}}");
        good("rm shop other");

        good("rm --volumes --yes shop");
        assertThat(volumes.byName).containsOnlyKeys("shop_released", "shop_passed");
        good("rm other");
        assertThat(good("rm --volumes --yes --progress tty other").err())
                .doesNotContain("Nothing found")
                .endsWith("removed 1 volume\n");
        assertThat(volumes.byName).containsOnlyKeys("shop_released");
    }

    @Test
    void aGlobalServicesExternalVolumeIsKeptAndItsRecordGoesWithIt() throws IOException {
        volumes.create("shop_data", OF_SHOP);
        var file = Files.writeString(directory.resolve("shop.yml"), """
                services:
                  db: {image: alpine, volumes: [shop_data:/data], deploy: {mode: global, update_config: {monitor: 1ms}}}
                volumes: {shop_data: {external: true}}
                """);
        good("deploy --resolve-image never -c " + file + " shop");
        good("rm shop");

        ProcessRun.of(cluster, "rm", "--volumes", "--yes", "shop");
        assertThat(volumes.byName).containsOnlyKeys("shop_data");
        good("volume rm --yes shop_data");
        assertThat(cluster.state().volumes().isEmpty()).isTrue();
    }

    @Test
    void aTemplateDoesNotGiveTheStackAnExternalVolume() throws IOException {
        volumes.create("shop_db-1", OF_SHOP);
        volumes.create("archive", Map.of());
        deploy(
                "shop",
                "[data:/data, archive:/archive]",
                "{data: {name: '{{.Service.Name}}-{{.Task.Slot}}'}, archive: {external: true}}");

        good("rm --volumes --yes shop");

        assertThat(volumes.byName).containsOnlyKeys("archive");
    }

    @Test
    void downKeepsTheDataOfBindMountsAndSaysHowToDeleteIt() throws IOException {
        volumes.create("shop_named", OF_SHOP);
        volumes.create("shop_dir.data", OF_SHOP);
        deploy("shop", "[named:/named, bound:/data]", "{named: {}, bound: {name: shop_dir.data}}");

        assertThat(good("down -v --yes shop").err())
                .contains("kept the data of bind mounts in shop_dir.data", "stackctl rm --volumes shop");
        assertThat(volumes.byName).containsOnlyKeys("shop_dir.data");

        good("rm --volumes --yes shop");
        assertThat(volumes.byName).isEmpty();
    }

    @Test
    void theDataOnARemovedNodeIsNotReportedAsDeleted() {
        var removedNode = new NodeId("k3v9q0c7x1m5t8w2b6n4z7h1d");
        cluster.commitElsewhere(new Change.PutVolume(LocalVolume.named("shop_data")
                .with(removedNode, LocalVolume.Copy.CURRENT)
                .ownedBy("shop")));

        assertThat(refused("rm --volumes shop"))
                .contains("shop_data on a removed node")
                .doesNotContain(removedNode.value());
        assertThat(good("rm --volumes --yes shop").out())
                .contains("Removing volume shop_data on a removed node", "any data stays on that host")
                .doesNotContain(removedNode.value());
        assertThat(cluster.state().volumes().isEmpty()).isTrue();
    }

    @Test
    void fromMustNameANodeWithACurrentCopy() throws IOException {
        volumes.create("shop_data", OF_SHOP);
        deploy("shop", "[data:/data]", "{data: {}}");
        var move = "volume move --from %s shop_data " + node();

        assertThat(good(move.formatted(node())).err()).contains("is already on node");
        assertThat(refused(move.formatted("nowhere"))).contains("no such node: nowhere");
        good("rm shop");
        good("volume forget --yes shop_data");
        assertThat(refused(move.formatted(node()))).contains("is not the current one");
    }

    @Test
    void aMoveWarnsIfConstraintsExcludeTheTarget() throws IOException {
        volumes.create("shop_data", OF_SHOP);
        var file = Files.writeString(directory.resolve("shop.yml"), """
                services:
                  db:
                    image: alpine
                    volumes: [data:/data]
                    deploy: {placement: {constraints: [node.labels.disk == ssd]}}
                volumes: {data: {}}
                """);
        good("deploy --detach --resolve-image never -c " + file + " shop");

        assertThat(good("volume move --use-existing shop_data " + node()).err())
                .contains("warning: the placement constraints of service shop_db exclude node", "Switched shop_data");
    }

    private void deploy(String stack, String mounts, String definitions) throws IOException {
        var file = Files.writeString(directory.resolve(stack + ".yml"), """
                services:
                  db: {image: alpine, volumes: %s, deploy: {update_config: {monitor: 1ms}}}
                volumes: %s
                """.formatted(mounts, definitions));
        good("deploy --resolve-image never -c " + file + " " + stack);
    }

    private String node() {
        return good("node ls -q").out().strip();
    }

    private ProcessRun good(String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private String refused(String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isNotZero();
        return run.err();
    }
}
