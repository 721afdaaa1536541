package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Later deploys of a project on a real engine: the order, one-shot and ended services, and health checks. */
@Tag("cluster")
class ProjectRedeployTest {
    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    private static final String STACK = "redeploy";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String COMMON = """
            x-common: &common
              image: %s
              network_mode: none
              stop_signal: SIGKILL
              x-drain: 0s
              deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
            """.formatted(TestImages.BOX);

    @AfterEach
    void remove() {
        good("rm", "--volumes", "--yes", STACK);
    }

    @Test
    void everyDeployRunsTheMigrationFirstAndAFailedOneHoldsTheApplicationBack() throws IOException {
        good("deploy", "--project", "-c", migrating(1, 0), STACK);

        good("deploy", "--project", "-c", migrating(2, 0), STACK);
        assertThat(inApp("cat /tmp/seen")).isEqualTo("1 2");

        assertThat(good("diff", "--project", "--exit-code", "-c", migrating(2, 0), STACK))
                .contains("ended tasks start again");
        good("deploy", "--project", "-c", migrating(2, 0), STACK);
        assertThat(inApp("cat /tmp/seen /state/schema")).isEqualTo("1 2 1 2 2");

        var failed = SHARED.host().query("deploy", "--project", "--on-failure=pause", "-c", migrating(3, 7), STACK);
        assertThat(failed.code()).as(failed.all()).isEqualTo(4);
        assertThat(failed.all()).contains("exit 7", "held back by depends_on migrate");
        assertThat(inApp("echo $RELEASE")).isEqualTo("2");
    }

    @Test
    void aSlowStarterIsAwaitedAndIsStartedAgainAfterItHasEnded() throws IOException {
        good("deploy", "--project", "-c", starting("sleep 2; touch /tmp/ready"), STACK);

        inApp("rm /tmp/ready");
        awaitReplicas("0/1");
        assertThat(good("ps", "--no-trunc", STACK)).contains("unhealthy");
        inApp("touch /tmp/ready");
        awaitReplicas("1/1");

        inApp("touch /tmp/crash");
        awaitReplicas("0/1");
        good("deploy", "--project", "-c", starting("sleep 2; touch /tmp/ready"), STACK);
        awaitReplicas("1/1");

        var failed = SHARED.host()
                .query("deploy", "--project", "--timeout=7s", "--on-failure=rollback", "-c", starting("true"), STACK);
        assertThat(failed.code()).as(failed.all()).isEqualTo(3);
        assertThat(failed.all()).containsPattern("Cause: .* failed its health check");
        assertThat(inApp("ls /tmp/ready")).isEqualTo("/tmp/ready");
    }

    private static String migrating(int release, int exitCode) throws IOException {
        return SHARED.host()
                .write("redeploy.yaml", COMMON + """
                services:
                  migrate:
                    <<: *common
                    command: [sh, -c, "sleep 1; echo %1$d >> /state/schema; exit %2$d"]
                    volumes: ["state:/state"]
                  app:
                    <<: *common
                    restart: always
                    environment: {RELEASE: "%1$d"}
                    command: [sh, -c, "cp /state/schema /tmp/seen; exec sleep 100000"]
                    volumes: ["state:/state"]
                    depends_on:
                      migrate: {condition: service_completed_successfully}
                volumes:
                  state:
                """.formatted(release, exitCode))
                .toString();
    }

    private static String starting(String preparation) throws IOException {
        return SHARED.host()
                .write("redeploy.yaml", COMMON + """
                services:
                  app:
                    <<: *common
                    command: [sh, -c, "%s; until [ -e /tmp/crash ]; do sleep 1; done; exit 1"]
                    healthcheck: {test: "test -e /tmp/ready", interval: 300ms, retries: 1}
                """.formatted(preparation))
                .toString();
    }

    private static void awaitReplicas(String count) {
        Await.until(
                "the service has " + count,
                LIMIT,
                () -> good("services", STACK, "--format", "{{.Replicas}}")
                        .strip()
                        .equals(count));
    }

    private static String inApp(String script) {
        return good("exec", STACK + "_app", "--", "sh", "-c", script).strip().replace('\n', ' ');
    }

    private static String good(String... arguments) {
        var result = SHARED.host().query(arguments);
        assertThat(result.code()).as(result.all()).isZero();
        return result.output();
    }
}
