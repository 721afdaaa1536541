package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first line that a refusal offers to paste avoids the harm, so the deploy then passes without consent. */
@Tag("simulation")
@Tag("seeded")
class SafeRemediesTest {
    /** Two spaces set off what can be pasted. The line that accepts a hazard counts too, and comes last. */
    private static final Pattern PASTEABLE = Pattern.compile("(?::  (?:- )?|label: )(.+)");

    private final World world = new World(0, new Coverage(), List.of(), false);
    private final Handlers handlers = new Handlers(world);
    private ComposeDialect dialect = ComposeDialect.STACKCTL;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void formCluster() {
        world.calm = true;
        OperatorScenario.formCluster(world, 2);
        world.leader.request(new Change.PutBackupRepository(new BackupRepository(
                "nas", "nas", "/nas", Bytes.of(new byte[0]), BackupRepository.Mode.READ_WRITE, Optional.empty())));
        world.settle(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data:/data      | data:/date
            data:/data      | cache:/cache
            "data:/my data" | cache:/cache
            {type: volume, source: data, target: /data, volume: {subpath: a}} | data:/data
            """)
    void aMountReturns(String before, String slip) {
        paste(
                "services: {db: {image: good, volumes: [%s]}}\nvolumes: {data: {}, cache: {x-disposable: true}}",
                before, slip);
    }

    @Test
    void aProjectsDataDirectoryReturns() {
        dialect = ComposeDialect.PROJECT;
        paste("services: {db: {image: good, volumes: [%s]}}", "./data:/data", "./data:/date");
    }

    @Test
    void aRemovedVolumeIsDeclaredAgain() {
        String file = "services: {db: {image: good, volumes: [%s]}}\nvolumes: {%s}";
        deploy(file.formatted("data:/data", "data: {name: legacy}"));

        String mount = firstPasteable(file.formatted("", ""));

        deploy(file.formatted(
                mount,
                PASTEABLE.matcher(handlers.refusal()).results().toList().get(1).group(1)));
    }

    @Test
    void aRenamedVolumeGetsItsOldName() {
        String file = "services: {db: {image: good, volumes: ['other:/data']}}\nvolumes: {%s}";
        paste(file, "other: {name: shop_data}", "other: {}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            x-backup: {schedule: "@daily"}
            x-backup: {schedule: "0 3 * * *", timezone: Europe/Berlin, repository: nas, keep: {last: 3}, max_pause: 1500ms, fallback: live}
            """)
    void aBackupPolicyReturnsAsItWas(String policy) {
        String file = "services: {db: {image: good, volumes: ['data:/data']}}\nvolumes: {data: {%s}}";
        deploy(file.formatted(policy));
        var specs = world.state.specs();

        deploy(file.formatted(firstPasteable(file.formatted(""))));

        assertThat(world.state.specs()).isEqualTo(specs);
    }

    @Test
    void aDumpsCommandIsNotPrintedBecauseItMayHoldAPassword() {
        String file = "services: {db: {image: good, %s}}";
        deploy(file.formatted("x-backup: {schedule: '@daily', command: dump -psecret}"));

        assertThat(firstPasteable(file.formatted(""))).isEqualTo("stackctl service inspect shop_db");
        assertThat(handlers.refusal()).doesNotContain("secret");
    }

    @Test
    void twoVersionsDoNotOverlap() {
        String file =
                "services: {db: {image: good, volumes: ['data:/data'], deploy: {update_config: {%s}}}}\nvolumes: {data: {}}";
        paste(file, "", "order: start-first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "n1"})
    void replicasStayWithTheirData(String home) {
        String file = """
                services: {db: {image: good, volumes: ['data:/data'], deploy: {replicas: %d, placement: {constraints: [%s]}}}}
                volumes: {data: {}}
                """;
        deploy(file.formatted(1, "node.hostname == " + home));

        deploy(file.formatted(3, firstPasteable(file.formatted(3, ""))));

        assertThat(world.tasks())
                .filteredOn(task -> task.alive())
                .hasSize(3)
                .allMatch(task -> task.node().orElseThrow().value().equals(home));
    }

    @Test
    void servicesStayWithTheirData() {
        String file = """
                services:
                  web: {image: good, volumes: ['data:/data'], deploy: {placement: {constraints: [%s]}}}
                  db: {image: good, volumes: ['data:/data'], deploy: {placement: {constraints: [%s]}}}
                volumes: {data: {}}
                """;
        String constraint = firstPasteable(file.formatted("node.hostname == n0", "node.hostname == n1"));

        deploy(file.formatted(constraint, constraint));
    }

    private void paste(String file, String before, String slip) {
        deploy(file.formatted(before));
        deploy(file.formatted(firstPasteable(file.formatted(slip))));
    }

    private String firstPasteable(String refusedFile) {
        assertThat(submit(refusedFile)).isFalse();
        String first = PASTEABLE
                .matcher(handlers.refusal())
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(handlers.refusal()))
                .group(1);
        assertThat(first).as(handlers.refusal()).doesNotContain("accept");
        return first;
    }

    private void deploy(String file) {
        assertThat(submit(file)).as("%s\n%s", file, handlers.refusal()).isTrue();
        world.settle(Duration.ofSeconds(90));
    }

    private boolean submit(String file) {
        var request = new ComposeDirectory(directory, file)
                .request("shop", dialect)
                .setRequestId(handlers.id().value());
        return handlers.queryOnce(RequestReader.read(request.build(), world.state))
                .isPresent();
    }
}
