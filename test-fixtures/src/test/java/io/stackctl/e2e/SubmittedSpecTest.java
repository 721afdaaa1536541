package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What Engine API clients send to a running daemon, and what they get back. */
@Tag("e2e")
class SubmittedSpecTest {
    private static final String CONTAINER = "/Spec/TaskTemplate/ContainerSpec";
    private static final String CONSTRAINT = "/Spec/TaskTemplate/Placement/Constraints/0";

    @TempDir
    private Path directory;

    private LocalDaemon daemon;
    private ApiSocket api;

    @BeforeEach
    void start() {
        daemon = new LocalDaemon(directory, "m");
        daemon.init();
        api = new ApiSocket(directory.resolve("m").resolve("run").resolve("docker.sock"));
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private static JsonNode request(String constraint) {
        return ApiSocket.JSON.readTree("""
                {"name":"web","Mode":{"Replicated":{"Replicas":0}},"TaskTemplate":{
                 "ContainerSpec":{"Image":"app:1","HealthCheck":{"Test":["CMD","true"]},"Env":["B=1","A=1"]},
                 "Resources":{"SwapBytes":0},"Placement":{"Constraints":["CONSTRAINT"]}}}
                """.replace("CONSTRAINT", constraint));
    }

    @Test
    void aServiceIsReturnedAsItWasLastSent() throws IOException {
        var warning = "ServiceSpec.TaskTemplate.Resources.SwapBytes is not supported and was ignored";
        var created = api.post("/services/create", request("node.role == manager"));
        assertThat(created.body().at("/Warnings/0").asString()).isEqualTo(warning);
        var first = api.get("/services/web").body();
        assertThat(first.at(CONSTRAINT).asString()).isEqualTo("node.role == manager");
        assertThat(first.at(CONTAINER + "/Healthcheck/Test/1").asString()).isEqualTo("true");

        var updated =
                api.post("/services/web/update?version=" + first.at("/Version/Index"), request("node.role== manager"));
        assertThat(updated.body().at("/Warnings/0").asString()).isEqualTo(warning);
        var second = api.get("/services/web").body();
        assertThat(second.at(CONSTRAINT).asString()).isEqualTo("node.role== manager");
        assertThat(second.path("Version")).isEqualTo(first.path("Version"));

        daemon.good("service", "update", "--detach", "--env-add", "C=1", "web");
        var third = api.get("/services/web").body();
        assertThat(third.at(CONSTRAINT).asString()).isEqualTo("node.role== manager");
        assertThat(third.at(CONTAINER + "/Env")).hasToString("[\"A=1\",\"B=1\",\"C=1\"]");
        assertThat(third.path("PreviousSpec")).isEqualTo(second.path("Spec"));
        assertThat(daemon.good("service", "inspect", "web", "-f", "{{.Spec.TaskTemplate.Placement.Constraints}}"))
                .isEqualTo("[node.role== manager]");
    }

    /** Image updaters compare the two images to learn whether anything was updated. */
    @Test
    void anUpdateThatChangesNothingMakesTheCurrentSpecThePreviousOne() throws IOException {
        api.post("/services/create", request("node.role == manager"));
        assertThat(updateImage("app:1")).isEqualTo("app:1 app:1");
        assertThat(updateImage("app:2")).isEqualTo("app:1 app:2");
        assertThat(updateImage("app:2")).isEqualTo("app:2 app:2");
        assertThat(api.get("/services/web").body().has("UpdateStatus")).isFalse();

        updateImage("app:3");
        daemon.good("service", "update", "--no-resolve-image", "--image", "app:3", "web");
        daemon.good("service", "rollback", "web");
        assertThat(api.get("/services/web").body().at(CONTAINER + "/Image").asString())
                .isEqualTo("app:2");
    }

    /** Returns the previous and the current image. */
    private String updateImage(String image) throws IOException {
        var before = api.get("/services/web").body();
        var spec = ApiSocket.JSON.readTree(before.path("Spec").toString().replaceAll("app:\\d", image));
        api.post("/services/web/update?version=" + before.at("/Version/Index"), spec);
        Await.until(
                "the update has finished",
                Duration.ofMinutes(2),
                () -> !daemon.good("service", "inspect", "web").contains("\"updating\""));
        var after = api.get("/services/web").body();
        return after.at("/PreviousSpec/TaskTemplate/ContainerSpec/Image").asString("") + " "
                + after.at(CONTAINER + "/Image").asString();
    }

    @Test
    void aDnsEntryThatIsNoAddressIsReportedAndNeverReachesClients() throws IOException {
        var file = Files.writeString(directory.resolve("stack.yml"), """
                services:
                  web: {image: app:1, dns: [pihole, 192.0.2.53], deploy: {replicas: 0}}
                """);
        var deploy = daemon.query("deploy", "--resolve-image", "never", "-c", file.toString(), "shop");
        assertThat(deploy.code()).as(deploy.all()).isZero();
        assertThat(deploy.all()).contains("it is not an IP address");
        var service = api.get("/services/shop_web").body();
        assertThat(service.at(CONTAINER + "/DNSConfig/Nameservers")).hasToString("[\"192.0.2.53\"]");

        var update =
                api.post("/services/shop_web/update?version=" + service.at("/Version/Index"), service.path("Spec"));
        assertThat(update.status()).isEqualTo(200);
        var after = api.get("/services/shop_web").body();
        for (var field : List.of("Version", "UpdatedAt", "Spec", "Endpoint")) {
            assertThat(after.path(field)).as(field).isEqualTo(service.path(field));
        }
        assertThat(after.path("PreviousSpec")).isEqualTo(service.path("Spec"));
        assertThat(daemon.query("service", "update", "--detach", "--dns-add", "other", "shop_web")
                        .all())
                .contains("expected an IP address");
    }
}
