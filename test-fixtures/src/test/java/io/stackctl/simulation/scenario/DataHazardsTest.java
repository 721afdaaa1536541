package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.wire.proto.DeployRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of a compose file that would harm data, and the similar edits that would not. */
@Tag("simulation")
@Tag("seeded")
class DataHazardsTest {
    private static final String VOLUMES = """
            x-db: &db {image: good, volumes: ["data:/data"]}
            x-first: &first {order: start-first}
            x-here: &here {placement: {constraints: [node.hostname == n0]}}
            x-there: &there {placement: {constraints: [node.hostname == n1]}}
            volumes:
              data: {}
              other: {}
              alias: {name: shop_data}
              cache: {x-disposable: true}
              slot: {name: "shop_slot-{{.Task.Slot}}"}
              nfs: &nfs {driver_opts: {type: nfs, device: ":/export"}}
              nfs2: *nfs
              saved: {name: shop_data, x-backup: {schedule: "@daily"}}
              excluded: {name: shop_data, x-backup: false}
            x-saved: &saved {image: good, volumes: ["saved:/data"]}
            x-dump: &dump {schedule: "@daily", command: [dump]}
            """;
    private static final String DB = "db: *db";

    private final World world = new World(0, new Coverage(), List.of(), false);
    private final Handlers handlers = new Handlers(world);
    private ComposeDialect dialect = ComposeDialect.STACKCTL;

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void formCluster() {
        world.calm = true;
        OperatorScenario.formCluster(world, 0);
        addNode("n0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db: *db | db: {image: good, volumes: ["other:/data"]}                      | detach:shop_data
            db: *db | db: {image: good}                                                | detach:shop_data
            db: *db | db: {image: good, volumes: ["data:/date"]}                       | detach:shop_data
            db: *db | db: {image: good, volumes: ["data:/data", "other:/data/sub"]}    | detach:shop_data
            db: *db | pg: {image: good, volumes: ["other:/data"]}                      | detach:shop_data
            db: *db | db: {image: good, volumes: ["alias:/data"]}                      |
            db: *db | db: {image: good, volumes: ["data:/data", "other:/other"]}       |
            db: *db | pg: *db                                                          |
            db: *db | web: {image: good}                                               |
            db: *db | store: {image: good-other, volumes: ["other:/data"]}             |
            db: {image: good, volumes: ["cache:/data"]}   | db: {image: good}          |
            db: {image: good, volumes: ["data:/data:ro"]} | db: {image: good}          |
            db: {image: good, volumes: ["nfs:/data"]}     | db: {image: good}          | detach:shop_nfs
            db: {image: good, volumes: ["nfs:/data"]}     | db: {image: good, volumes: ["nfs2:/data"]} |
            db: *db | db: {<<: *db, deploy: {replicas: 3}}                             | split:shop_data
            db: *db | db: {<<: *db, deploy: {replicas: 3, placement: {max_replicas_per_node: 2}}} | split:shop_data
            db: *db | db: {<<: *db, deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}} |
            db: *db | db: {<<: *db, deploy: {replicas: 3}}, job: *db                   |
            a: {image: good} | db: {<<: *db, deploy: {replicas: 3}}                    | split:shop_data
            a: {image: good} | db: {<<: *db, deploy: {replicas: 3}}, job: *db          |
            a: {image: good} | db: {<<: *db, deploy: {replicas: 3, placement: {constraints: [node.hostname == n1]}}} |
            a: {image: good} | db: {<<: *db, deploy: {mode: global}}                   |
            a: {image: good} | db: {image: good, volumes: ["slot:/a", "cache:/b", "nfs:/c", "data:/d:ro"], deploy: {replicas: 3}} |
            db: {<<: *db, deploy: {replicas: 2}} | db: {<<: *db, deploy: {replicas: 5}} |
            a: {image: good} | db: {<<: *db, deploy: *here}, web: {<<: *db, deploy: *there} | split:shop_data
            db: {<<: *db, deploy: *here} | db: {<<: *db, deploy: *here}, web: {<<: *db, deploy: *there} | split:shop_data
            a: {image: good} | db: {<<: *db, deploy: *here}, web: {image: good, volumes: ["data:/data:ro"], deploy: *there} | split:shop_data
            a: {image: good} | db: {<<: *db, deploy: *there}, web: *db                 |
            a: {image: good} | db: {<<: *db, deploy: *here}, web: {image: good, volumes: ["other:/data"], deploy: *there} |
            a: {image: good} | db: {image: good, volumes: &all ["cache:/a", "nfs:/b", "data:/c:ro"], deploy: *here}, web: {image: good, volumes: *all, deploy: *there} |
            db: *db | db: {<<: *db, deploy: {update_config: *first}}                   | overlap:shop_db
            a: {image: good} | db: {<<: *db, deploy: {update_config: *first}}          | overlap:shop_db
            db: {image: good, deploy: {update_config: *first}} | db: {<<: *db, deploy: {update_config: *first}} | overlap:shop_db
            db: {<<: *db, deploy: {update_config: *first}} | db: {image: good, volumes: ["data:/data", "other:/b"], deploy: {update_config: *first}} |
            a: {image: good} | db: {image: good, volumes: ["cache:/a", "data:/b:ro"], deploy: {update_config: *first}} |
            """)
    void aHazardIsMetOnlyByTheHarmfulEditAndOnlyOnce(String before, String after, @Nullable String token) {
        addNode("n1");
        deploy(before);

        assertThat(tokens(after)).isEqualTo(token == null ? List.of() : List.of(token));
        assertThat(hazards(request(after)))
                .as("a line to paste precedes the one that accepts")
                .allMatch(hazard -> hazard.remedies().getFirst().contains(":  "));
        deploy(after);
        assertThat(tokens(after.replace("image: good", "image: good, user: next")
                        .replace("<<: *db", "<<: *db, user: next")))
                .isEmpty();
    }

    @Test
    void aRenamedVolumeIsRefusedWithTheLineThatKeepsItsData() {
        deploy(DB);

        assertThat(HazardText.lines(hazards(request("db: {image: good, volumes: ['other:/data']}"))))
                .containsExactly(
                        "  shop_db would start on the empty volume shop_other; its data is in shop_data",
                        "  To keep the data, write:  other: {name: shop_data}");
    }

    @Test
    void theRetryOfAnUnfinishedReleaseNeedsNoSecondConsent() {
        deploy(DB);
        String renamed = "db: {image: %s, volumes: ['other:/data']}";
        assertThat(handlers.query(read(request(renamed.formatted("good"))))).isPresent();
        world.settle(Duration.ofMillis(1));

        assertThat(tokens(renamed.formatted("'good:2'"))).isEmpty();
    }

    @Test
    void aRemovedStackMustReturnWithTheVolumeThatItUsedLast() {
        deploy(DB);
        String renamed = "db: {image: good, volumes: ['other:/data']}";
        remove();
        assertThat(tokens(renamed)).containsExactly("detach:shop_data");

        deploy(renamed);
        remove();
        assertThat(tokens(renamed)).isEmpty();
    }

    @Test
    void replicasOnTheOnlyNodeAreSplitOnlyByScalingUpInALargerCluster() {
        String replicas = "db: {<<: *db, user: %s, deploy: {replicas: %d}}";
        assertThat(tokens(replicas.formatted("a", 2))).isEmpty();
        deploy(replicas.formatted("a", 2));
        addNode("n1");

        assertThat(tokens(replicas.formatted("b", 2))).isEmpty();
        assertThat(tokens(replicas.formatted("a", 3))).containsExactly("split:shop_data");
    }

    @Test
    void aDrainedNodeStillCountsAsAPlaceForASeparateCopy() {
        deploy(DB);
        addNode("n1");
        var drain = new NodeRequests.Update(
                handlers.id(),
                "n1",
                Optional.of(Node.Availability.DRAIN),
                Optional.empty(),
                Map.of(),
                List.of(),
                false,
                new TreeSet<>());
        assertThat(handlers.query(drain)).isPresent();
        world.settle(Duration.ofSeconds(5));

        assertThat(tokens("db: {<<: *db, deploy: {replicas: 2}}")).containsExactly("split:shop_data");
    }

    @Test
    void aProjectSharesItsVolumesAndRenewsAnonymousOnesOnRequest() {
        dialect = ComposeDialect.PROJECT;
        addNode("n1");
        String scaled = "db: {image: good, volumes: ['data:/data', /anonymous], deploy: {replicas: 3}}";
        assertThat(tokens(scaled)).isEmpty();
        deploy(scaled);

        assertThat(hazards(request(scaled).setRenewAnonymousVolumes(true))).isEmpty();
        assertThat(tokens(scaled.replace(", /anonymous", ""))).hasSize(3).contains("detach:shop_db.1.anonymous");
        assertThat(hazards(request(scaled.replace(", /anonymous", "")))
                        .getFirst()
                        .remedies())
                .singleElement()
                .asString()
                .endsWith(":  - /anonymous");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db: *saved | db: *db                                          | backup:shop_data
            db: *saved | db: {<<: *db, x-pre-deploy: [migrate]}           | backup:shop_data
            db: *saved | db: {image: good, volumes: ["excluded:/data"]}   |
            db: *saved | pg: *saved                                       |
            db: *saved | web: {image: good}                               |
            db: *saved | db: {image: good}                                | detach:shop_data
            db: {image: good, volumes: ["excluded:/data"]} | db: *db      |
            db: {image: good, x-backup: *dump} | db: {image: good}        | backup:shop_db:dump
            db: {image: good, x-backup: *dump} | web: {image: good}       |
            db: {image: good, x-backup: *dump} | db: {image: good, x-backup: {schedule: "@weekly", command: [a]}} |
            """)
    void anOmittedBackupPolicyIsAHazardWhileItsDataIsInUse(String before, String after, @Nullable String token) {
        deploy(before);
        assertThat(tokens(after)).as("without a repository").noneMatch(found -> found.startsWith("backup:"));
        world.leader.request(new Change.PutBackupRepository(new BackupRepository(
                "nas", "nas", "/nas", Bytes.of(new byte[0]), BackupRepository.Mode.READ_WRITE, Optional.empty())));
        world.settle(Duration.ofSeconds(5));

        assertThat(tokens(after)).isEqualTo(token == null ? List.of() : List.of(token));
        assertThat(handlers.query(read(request(after).addAllAccept(tokens(after)))))
                .as(handlers.refusal())
                .isPresent();
        world.settle(Duration.ofSeconds(90));
        assertThat(tokens(after)).isEmpty();
    }

    private void addNode(String name) {
        world.add(OperatorScenario.upgraded(NodeBuilder.node(name, 1L << 34, Instant.EPOCH)));
        world.settle(Duration.ofSeconds(5));
    }

    private void deploy(String services) {
        assertThat(handlers.query(read(request(services))))
                .as(handlers.refusal())
                .isPresent();
        world.settle(Duration.ofSeconds(90));
    }

    private void remove() {
        assertThat(handlers.query(new StackRequests.Remove(handlers.id(), List.of("shop"), false)))
                .isPresent();
        world.settle(Duration.ofSeconds(90));
    }

    private List<String> tokens(String services) {
        return HazardText.tokens(hazards(request(services)));
    }

    private List<Hazard> hazards(DeployRequest.Builder request) {
        return ComposeCluster.accepted(read(request).preview(world.leader.withPendingRequests()))
                .hazards();
    }

    private DeployRequest.Builder request(String services) {
        return new ComposeDirectory(directory, VOLUMES + "services: {" + services + "}")
                .request("shop", dialect)
                .setRequestId(handlers.id().value())
                .setAllowPending(true)
                .setPrune(true);
    }

    private StackRequests.Deploy read(DeployRequest.Builder request) {
        return RequestReader.read(request.build(), world.state);
    }
}
