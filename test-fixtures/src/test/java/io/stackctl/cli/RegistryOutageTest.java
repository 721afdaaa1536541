package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Deploys a fix of {@code web} while the image of {@code db}, which has a recorded digest, cannot be looked up. */
@Tag("slow")
class RegistryOutageTest {
    private static final String DB = "db.example/postgres:17";
    private static final String FIRST = "sha256:" + "a".repeat(64);
    private static final String SECOND = "sha256:" + "b".repeat(64);
    private static final String DEPLOY = "deploy --detach -c @shop.yml";
    private static final String KEPT = "service shop_db keeps its recorded digest";

    @TempDir
    private Path directory = Path.of("");

    private final Map<String, String> digests = new ConcurrentHashMap<>(Map.of(DB, FIRST, "app:1", FIRST));
    private final Map<String, Kind> failures = new ConcurrentHashMap<>();
    private DeployedShop shop;

    @BeforeEach
    void deployAndLoseTheRegistry() throws Exception {
        shop = new DeployedShop(directory, new ProcessCluster(directory, (image, _) -> lookUp(image)));
        digests.forEach((image, digest) -> shop.cluster.engine().addImage(image + "@" + digest));
        write("image: 'app:1'", "");
        run(0, "deploy --timeout 60s -c @shop.yml");
        failures.put(DB, Kind.BROKEN);
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {DEPLOY, DEPLOY + " --project", "up --timeout 60s -c @shop.yml", "up -d --project -c @shop.yml"})
    void anotherTagIsReleasedAndTheUncheckedServiceIsNamed(String command) throws IOException {
        if (command.contains("--project")) {
            run(0, "deploy --project --timeout 60s --resolve-image changed -c @shop.yml");
        }
        write("image: 'app:2'", "");

        assertThat(run(0, command).err()).contains(KEPT, "the registry's error");
        assertThat(image("web")).isEqualTo("app:2");
        assertThat(image("db")).isEqualTo(DB + "@" + FIRST);
    }

    @Test
    void aDeployWithoutANewImageStillFails() throws IOException {
        fails(DEPLOY);
        write("image: 'app:1', environment: {A: b}", "");
        fails(DEPLOY);
        // An update of a base image must not hide that the application's own tag could not be checked.
        digests.put("app:1", SECOND);
        fails(DEPLOY);
        assertThat(run(0, "diff -c @shop.yml").out())
                .contains("the deploy would fail")
                .doesNotContain(KEPT);
    }

    @Test
    void strictImagesStillFails() throws IOException {
        write("image: 'app:2'", "");
        for (String command : List.of(DEPLOY, "diff -c @shop.yml")) {
            assertThat(run(1, command + " --strict-images").err()).contains("requires a digest", DB);
        }
        assertThat(image("web")).startsWith("app:1");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_FOUND", "LOGIN"})
    void aRegistryThatRejectsTheLookupIsNotDown(Kind response) throws IOException {
        failures.put(DB, response);
        write("image: 'app:2'", "");
        fails(DEPLOY);
    }

    @Test
    void aServiceWithNewSettingsNeedsItsRegistry() throws IOException {
        write("image: 'app:2'", "environment: {A: b},");
        fails(DEPLOY);
    }

    @Test
    void scalingOrRestartingTheUncheckedServiceDoesNotBlockTheFix() throws IOException {
        write("image: 'app:2'", "");
        assertThat(ProcessRun.of(shop.cluster, "scale", "shop_db=2").code()).isZero();
        assertThat(run(0, DEPLOY + " --force-recreate").err()).contains(KEPT);
        assertThat(image("db")).isEqualTo(DB + "@" + FIRST);
    }

    @Test
    void theFixOfAServiceInTheSameRegistryIsReleasedWithoutADigest() throws IOException {
        failures.put("app:2", Kind.BROKEN);
        write("image: 'app:2'", "");
        assertThat(run(0, DEPLOY).err()).contains(KEPT).doesNotContain("shop_web keeps");
        fails(DEPLOY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReviewedPlanAppliesWhetherOrNotTheRegistryIsBack(boolean isBack) throws IOException {
        write("image: 'app:2'", "");
        assertThat(run(0, "diff -c @shop.yml").out()).contains(KEPT).doesNotContain("would fail");
        String plan = planId();
        if (isBack) {
            failures.clear();
        }
        run(0, DEPLOY + " --plan " + plan);
        assertThat(image("web")).isEqualTo("app:2");
    }

    @Test
    void aPlanThatMovesTheUncheckedTagIsStale() throws IOException {
        failures.clear();
        digests.put(DB, SECOND);
        write("image: 'app:2'", "");
        String plan = planId();
        failures.put(DB, Kind.BROKEN);
        run(7, DEPLOY + " --plan " + plan);
    }

    @Test
    void aBuildCountsOnlyIfItGivesANewImage() throws IOException {
        shop.write("Dockerfile", "FROM scratch\n");
        write("image: 'app:1', build: .", "");
        String push = DEPLOY + " --push";
        buildGives(FIRST);
        fails(push);

        buildGives(SECOND);
        shop.cluster.engine().addImage("app:1@" + SECOND);
        assertThat(run(0, "deploy --push --timeout 60s -c @shop.yml").err()).contains(KEPT);
        assertThat(image("web")).isEqualTo("app:1@" + SECOND);
    }

    private Optional<RegistryImage> lookUp(String image) throws RuntimeFailure {
        if (failures.containsKey(image)) {
            throw new RuntimeFailure(failures.get(image), "the registry's error");
        }
        return Optional.ofNullable(digests.get(image)).map(digest -> new RegistryImage(digest, List.of()));
    }

    private void write(String web, String db) throws IOException {
        shop.write("shop.yml", """
                name: shop
                x-fast: &fast {x-drain: 0s, deploy: {update_config: {monitor: 1ms}}}
                services:
                  web: {<<: *fast, %s}
                  db: {<<: *fast, %s image: '%s'}
                """.formatted(web, db, DB));
    }

    private void buildGives(String digest) throws IOException {
        shop.write("docker", """
                #!/bin/sh
                [ "$1" = push ] && echo '1: digest: %1$s size: 1'
                [ "$2" = inspect ] && [ "$3" = -- ] && echo '[{"Id": "sha256:1", "RepoDigests": ["app@%1$s"]}]'
                case "$3" in --format*) exit 1 ;; esac
                exit 0
                """.formatted(digest));
    }

    private String planId() {
        return JsonMapper.shared()
                .readTree(run(0, "diff -o json -c @shop.yml").out())
                .path("plan")
                .asString();
    }

    private ProcessRun run(int code, String line) {
        ProcessRun result = shop.run(line);
        assertThat(result.code()).as("%s: %s", line, result).isEqualTo(code);
        return result;
    }

    private void fails(String line) {
        long before = shop.revision().number();
        assertThat(run(1, line).err()).contains("nothing was changed", DB + " of service shop_db");
        assertThat(shop.revision().number()).isEqualTo(before);
    }

    private String image(String service) {
        var state = shop.cluster.state();
        return state.spec(Lookup.serviceByName(state, "shop_" + service).orElseThrow())
                .container()
                .image();
    }
}
