package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

/** A volume passes from one service to another, and the data passes from one volume to another, on a real engine. */
@Tag("e2e")
class DataHandoverTest {
    @RegisterExtension
    static final SharedNode NODE = new SharedNode();

    /** Keeps writing for a second after SIGTERM, as a database does while it shuts down. */
    private static final String WRITER = "trap 'sleep 1; echo $$NAME >> /data/rows; exit' TERM;"
            + " while :; do echo $$NAME >> /data/rows; sleep 0.1; done";

    @Test
    void everyRowSurvivesRenamesOfTheServiceAndOfItsVolume() throws IOException {
        good(deploy("db", "data", WRITER));

        var unpruned = deploy("postgres", "data", WRITER);
        assertThat(unpruned.code()).isEqualTo(1);
        assertThat(unpruned.errors()).contains("would write volume handover_data", "--prune");

        var failed = deploy("broken", "data", "echo broken >> /data/rows; exit 1", "--prune", "--on-failure=rollback");
        assertThat(failed.code()).as(failed.all()).isEqualTo(3);
        assertThat(writers("db")).containsExactly("db", "broken", "db");

        good(deploy("postgres", "data", WRITER, "--prune"));
        assertThat(writers("postgres")).containsExactly("db", "broken", "db", "postgres");

        var file = write("postgres", "pgdata", WRITER);
        assertThat(NODE.host()
                        .query("diff", "-o", "markdown", "-c", file, "handover")
                        .output())
                .contains("#### Data that services can no longer reach", "! handover_postgres:/data");
        var recovery = JsonMapper.shared()
                .readTree(NODE.host()
                        .query("diff", "-o", "json", "-c", file, "handover")
                        .output())
                .at("/data_loss/0/recovery")
                .asString();
        var refused = deploy("postgres", "pgdata", WRITER);
        assertThat(refused.code()).as(refused.all()).isEqualTo(8);
        assertThat(refused.errors()).contains("pgdata: {name: handover_data}", "--accept detach:handover_data");
        assertThat(writers("postgres")).containsExactly("db", "broken", "db", "postgres");

        assertThat(good(deploy("postgres", "pgdata", WRITER, "--quiet", "--accept=detach:handover_data"))
                        .errors())
                .contains("Data that services can no longer reach:", "remains in volume handover_data", recovery);
        good(NODE.host().shell(recovery));
        assertThat(writers("postgres")).containsExactly("db", "broken", "db", "postgres");

        good(NODE.host().query("rm", "--volumes", "--yes", "handover"));
    }

    /** The services in the order in which they wrote. Two writers at once would alternate. */
    private static List<String> writers(String service) {
        return good(NODE.host().query("exec", "handover_" + service, "uniq", "/data/rows"))
                .output()
                .lines()
                .toList();
    }

    private static Installation.Ended deploy(String service, String volume, String script, String... options)
            throws IOException {
        var arguments = new ArrayList<>(List.of("deploy", "-c", write(service, volume, script), "handover"));
        arguments.addAll(List.of(options));
        return NODE.host().query(arguments.toArray(String[]::new));
    }

    private static String write(String service, String volume, String script) throws IOException {
        return NODE.host()
                .write("handover.yml", """
                services:
                  %1$s:
                    image: %3$s
                    command: [sh, -c, "%4$s"]
                    environment: {NAME: %1$s}
                    volumes: ["%2$s:/data"]
                    x-drain: 0s
                    deploy: {update_config: {monitor: 1s}, rollback_config: {monitor: 0s}}
                volumes: {%2$s: {}}
                """.formatted(service, volume, TestImages.BOX, script))
                .toString();
    }

    private static Installation.Ended good(Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended;
    }
}
