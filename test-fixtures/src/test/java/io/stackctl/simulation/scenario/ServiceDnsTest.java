package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeStates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which tasks a service name resolves to. */
class ServiceDnsTest {
    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(5);
    private final World world = cluster.world();

    @BeforeEach
    void createNetwork() {
        cluster.requests().createNetwork("back", Optional.empty());
    }

    @Test
    void programsThatStartFindEachOtherBeforeAnyOfThemServes() {
        deploy("hanging:1");
        assertThat(world.tasks()).hasSize(2).extracting(Task::phase).containsOnly(Phase.STARTING);
        assertThat(addresses("web")).hasSize(2).isEqualTo(addresses("tasks.web"));
    }

    @Test
    void asSoonAsOneServesTheNameResolvesToThoseThatDo() {
        deploy("good:1");
        assertThat(addresses("web")).hasSize(2);
        world.calm = false;
        halt(world.tasks().getFirst());
        assertThat(addresses("web")).hasSize(1);
    }

    @Test
    void aServiceWithoutAProcessKeepsItsNameWithNoAddress() {
        deploy("good:1");
        world.calm = false;
        List.copyOf(world.tasks()).forEach(this::halt);
        assertThat(addresses("web")).isEmpty();
    }

    @Test
    void aNameOfTwoStacksIsThereForEachOfThemAsWell() {
        deploy(
                SpecBuilder.service("blog_db").ofStack("blog").on("back", "db"),
                SpecBuilder.service("shop_db").ofStack("shop").on("back", "db"));
        assertThat(addresses("db")).hasSize(2);
        assertThat(addresses("db/blog")).isEqualTo(addresses("blog_db")).hasSize(1);
        assertThat(addresses("tasks.db/shop"))
                .isEqualTo(addresses("tasks.shop_db"))
                .hasSize(1);
    }

    @Test
    void anAliasCannotPassForANameOfAnotherStack() {
        deploy(
                SpecBuilder.service("blog_db").ofStack("blog").on("back", "db/shop"),
                SpecBuilder.service("shop_db").ofStack("shop").on("back", "db"));
        assertThat(addresses("db/shop")).isEqualTo(addresses("shop_db")).hasSize(1);
    }

    @Test
    void anAliasNeverAddsToTheFullNameOfAnotherService() {
        deploy(
                SpecBuilder.service("blog_web").ofStack("blog").on("back", "web"),
                SpecBuilder.service("shop_web").ofStack("shop").on("back", "Blog_web"));

        assertThat(addresses("blog_web")).isEqualTo(addresses("web")).hasSize(1);
        assertThat(addresses("tasks.blog_web")).isEqualTo(addresses("tasks.web"));
        assertThat(names()).doesNotContainKey("blog_web/shop");
    }

    @Test
    void aStackKeepsItsShortNameBesideAStandaloneServiceOfThatName() {
        deploy(
                SpecBuilder.service("db").on("back"),
                SpecBuilder.service("shop_db").ofStack("shop").on("back", "db"));

        assertThat(addresses("db/shop")).isEqualTo(addresses("shop_db"));
        assertThat(addresses("db")).hasSize(1).isNotEqualTo(addresses("shop_db"));
    }

    @Test
    void namesOfOneStackAreThereOnce() {
        deploy(SpecBuilder.service("blog_db").ofStack("blog").on("back", "db"));
        assertThat(names()).containsOnlyKeys("blog_db", "db", "tasks.blog_db", "tasks.db", "service blog_db");
    }

    /** Reports that the task's process died with its engine. */
    private void halt(Task task) {
        world.leader.request(new Change.PutTask(task.reporting(task.status().halt())));
        run(Duration.ofSeconds(1));
    }

    private void deploy(String image) {
        deploy(SpecBuilder.service("web").replicas(2).image(image).on("back"));
    }

    private void deploy(SpecBuilder... services) {
        for (var service : services) {
            cluster.requests().deploy(service.build());
        }
        cluster.requests().deployed();
        run(Duration.ofSeconds(10));
    }

    private List<Ipv4Address> addresses(String name) {
        return Optional.ofNullable(names().get(name)).orElseThrow();
    }

    private SortedMap<String, List<Ipv4Address>> names() {
        var node = world.tasks().getFirst().node().orElseThrow();
        var zones = DesiredNodeStates.of(world.state).desiredState(node).zones().values();
        assertThat(zones).hasSize(1);
        return zones.iterator().next().names();
    }

    private void run(Duration time) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(time));
    }
}
