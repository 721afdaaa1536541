package io.stackctl.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.NodeJsSite.Deploy;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The verdict on a release of Node.js behind nginx agrees with what a client sees. The correct releases also run on
 * the previous release, at the same time, so that a busy machine slows both down alike.
 */
@Tag("cluster")
@Tag("exclusive")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleaseVerdictTest {
    /** A release may take half as long again as before, plus this time, because the two clusters compete for the CPU. */
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    private static final String HEALTH_CHECK =
            "{test: 'wget -qO- http://127.0.0.1:3000/', interval: 2s, start_period: 1m}";

    private record Comparison(CompletableFuture<Deploy> now, CompletableFuture<Deploy> before) {}

    private final ExecutorService background = Executors.newCachedThreadPool();
    private final List<NodeJsSite> sites = new ArrayList<>();
    private final Map<CorrectRelease, Comparison> comparisons = new EnumMap<>(CorrectRelease.class);

    private NodeJsSite site;
    private NodeJsSite previous;

    @BeforeAll
    void start() {
        Path tree = FormerBuild.of(FormerBuild.PREVIOUS);
        site = new NodeJsSite(LabCluster.found(1, 1));
        sites.add(site);
        previous = new NodeJsSite(LabCluster.found(Lab.start(2), 1, tree));
        sites.add(previous);
        sites.parallelStream().forEach(NodeJsSite::loadImage);
        // These releases mostly wait, so they run beside the other tests.
        EnumSet.complementOf(EnumSet.of(CorrectRelease.LOST_NODE))
                .forEach(release -> comparisons.put(release, begin(release)));
    }

    @AfterAll
    void stop() {
        background.shutdownNow();
        sites.parallelStream().forEach(NodeJsSite::close);
    }

    @ParameterizedTest
    @Order(1)
    @CsvSource({"checked, 8010, false", "unchecked, 8012, true"})
    void aReleaseOnTheLoopbackInterfaceDoesNotReplaceTheWorkingOne(String stack, int port, boolean withoutHealthCheck) {
        var compose = """
                services:
                  proxy: {<<: *image, command: "proxy 80 app:3000", ports: ["%d:80"], depends_on: [app]}
                  app:
                    <<: *image
                    command: app %%s
                    healthcheck: %s
                    x-progress-deadline: %%s
                    deploy: {update_config: {order: start-first, monitor: 1s, failure_action: rollback}}
                """.formatted(port, withoutHealthCheck ? "{disable: true}" : HEALTH_CHECK);
        site.deployed(stack, compose.formatted("v1 0.0.0.0:3000", "2m"));
        site.awaitAnswer(port, "v1");

        var release = CompletableFuture.supplyAsync(
                () -> site.deploy(stack, compose.formatted("v2 127.0.0.1:3000", "25s")), background);
        var answers = new HashSet<String>();
        Await.until("the deploy ends", LabCluster.LIMIT, () -> {
            boolean ended = release.isDone();
            answers.add(site.get(port, "/"));
            return ended;
        });

        Deploy deploy = release.join();
        System.out.printf("%s: %s%n", stack, deploy);
        assertThat(answers).as("%s", deploy).containsExactly("v1");
        assertThat(deploy.converged()).as("%s", deploy).isFalse();
        assertThat(deploy.run().all()).contains("port 3000", "on the loopback interface", "listen on 0.0.0.0:3000");

        site.deployed(stack, compose.formatted("v2 0.0.0.0:3000", "2m"));
        site.awaitAnswer(port, "v2");
    }

    @Test
    @Order(2)
    void nginxKeepsItsCachedAddressThroughNetworkMistakes() {
        var compose = """
                services:
                  proxy:
                    <<: *image
                    command: proxy 80 app:3000
                    ports: ["8011:80"]
                    networks: [front]
                    depends_on: [app]
                  app:
                    <<: *image
                    command: app %s 0.0.0.0:3000
                    networks: [%s]
                    deploy: {endpoint_mode: %s, update_config: {monitor: 1s, order: stop-first}, rollback_config: {monitor: 1s}}
                networks: {front: {}, back: {}}
                """;
        site.deployed("cached", compose.formatted("v1", "front, back", "vip"));
        site.awaitAnswer(8011, "v1");
        String proxy = site.manager().good("service", "ps", "-q", "cached_proxy");

        site.deployed("cached", compose.formatted("v2", "back", "vip"));
        site.awaitAnswer(8011, "502 Bad Gateway");
        site.manager().good("rollback", "cached");
        site.awaitAnswer(8011, "v1");

        Deploy toDnsrr = site.deployed("cached", compose.formatted("v3", "front, back", "dnsrr"));
        assertThat(toDnsrr.run().all()).contains("gives up its virtual IP for dnsrr");
        // The reserved address still leads to the tasks.
        site.awaitAnswer(8011, "v3");
        site.manager().good("rollback", "cached");
        site.awaitAnswer(8011, "v1");

        assertThat(site.manager().good("service", "ps", "-q", "cached_proxy"))
                .as("the tasks of nginx")
                .isEqualTo(proxy);
    }

    @ParameterizedTest
    @Order(3)
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LOST_NODE")
    void aCorrectReleaseConvergesAsFastAsBefore(CorrectRelease release) {
        assertConvergesAsFastAsBefore(release, begun(release));
    }

    @Test
    @Order(4)
    void aDroppedListenerIsAwaitedOnceAndNamedInAWarning() {
        Deploy deploy = begun(CorrectRelease.DROPPED_METRICS).now().join();

        assertThat(deploy.run().all()).contains("warning: not listening on port 9100");
        int laterReplicas = secondOf(deploy, "3 of 3 updated") - secondOf(deploy, "1 of 3 updated");
        assertThat(Duration.ofSeconds(
                        Math.floorMod(laterReplicas, Duration.ofDays(1).toSeconds())))
                .as("the time for the second and third replicas: %s", deploy)
                .isLessThan(CorrectRelease.PORT_WAIT);
    }

    /** This test is the last, because the worker nodes stay off. */
    @Test
    @Order(5)
    void aLostNodeDoesNotFailTheReleaseOfAGlobalService() {
        assertConvergesAsFastAsBefore(CorrectRelease.LOST_NODE, begin(CorrectRelease.LOST_NODE));
    }

    /** Returns the second of the day at which the deploy printed the text. */
    private static int secondOf(Deploy deploy, String text) {
        String line = deploy.run()
                .all()
                .lines()
                .filter(printed -> printed.endsWith(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no line ends with " + text + ": " + deploy));
        return LocalTime.parse(line.substring(0, line.indexOf(' '))).toSecondOfDay();
    }

    private Comparison begun(CorrectRelease release) {
        return requireNonNull(comparisons.get(release));
    }

    private Comparison begin(CorrectRelease release) {
        return new Comparison(
                CompletableFuture.supplyAsync(() -> release.runOn(site), background),
                CompletableFuture.supplyAsync(() -> release.runOn(previous), background));
    }

    private static void assertConvergesAsFastAsBefore(CorrectRelease release, Comparison comparison) {
        Deploy now = comparison.now().join();
        System.out.printf("%s, this version: %s%n", release, now);
        Deploy before = comparison.before().join();
        System.out.printf("%s, previous version: %s%n", release, before);

        assertThat(now.converged()).as("%s", now).isTrue();
        if (before.converged()) {
            assertThat(now.took())
                    .as("%s%nThe previous version: %s", now, before)
                    .isLessThan(before.took().multipliedBy(3).dividedBy(2).plus(TOLERANCE));
        }
    }
}
