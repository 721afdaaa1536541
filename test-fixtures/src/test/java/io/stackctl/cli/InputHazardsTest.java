package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.fixtures.Await;
import io.stackctl.wire.proto.DeployRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forgotten files and empty variables are refused, and correct edits are not. */
@Tag("slow")
class InputHazardsTest {
    private static final int SEEDS = 4;
    private static final String FAST =
            "x-drain: 0s, deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}";
    private static final String SHOP = """
            services:
              web:
                image: app:${TAG:-0}
                x-drain: 0s
                extends: {file: common.yml, service: base}
                env_file: [app.env, {path: local.env, required: false}]
                environment:
                  - BARE
                  - URL=postgres://app:${PASSWORD}@db/app
                  - LEVEL=${LEVEL:-info}
                  - NEVER_SET=${NEVER_SET:-}
                  - REGION=${REGION:-none}
                  - DSN=${DSN:-}
                  - MODE=development
                  - SHADOWED=${SHADOWED:-}
                secrets: [key]
                deploy: {replicas: "${REPLICAS:-1}", update_config: {monitor: 1ms}}
            secrets:
              key: {environment: KEY}
            """;
    private static final String PRODUCTION = "services: {web: {environment: {MODE: production, SHADOWED: fixed}}}";
    private static final Map<String, String> VARIABLES = Map.of(
            "BARE", "hunter2",
            "PASSWORD", "hunter2",
            "KEY", "hunter2",
            "INHERITED", "hunter2",
            "IN_DSN", "hunter2",
            "ACCOUNT", "1000",
            "REPLICAS", "2",
            "LEVEL", "info",
            "SHADOWED", "unused");

    @TempDir
    private Path directory = Path.of("");

    private DeployedShop shop;
    private String mode = "";
    private int tag;

    private interface Step {
        void run() throws IOException;
    }

    @BeforeEach
    void start() throws Exception {
        shop = new DeployedShop(directory);
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    /** Restores the correct inputs. Every release has a new tag, so that the service always changes. */
    private void nextRelease() throws IOException {
        shop.write("shop.yml", SHOP);
        shop.write("common.yml", "services: {base: {user: '${ACCOUNT:-}'}}");
        shop.write("production.yml", PRODUCTION);
        shop.write("staging.yml", PRODUCTION.replace("production", "staging"));
        shop.write("production.env", "REGION=eu\nDSN=mysql://app:${IN_DSN}@db\n");
        shop.write("staging.env", "REGION=test\nDSN=sqlite\n");
        shop.write("app.env", "INHERITED\nWRITTEN=hunter2\n");
        shop.write("local.env", "LOCAL=yes\n");
        shop.variables.putAll(VARIABLES);
        shop.variables.put("TAG", String.valueOf(++tag % 99 + 1));
    }

    private String files(String override, String envFile) {
        return mode + " -c @shop.yml" + (override.isEmpty() ? "" : " -c " + override)
                + (envFile.isEmpty() ? "" : " --env-file " + envFile);
    }

    private String usual() {
        return files("@production.yml", "@production.env");
    }

    @Test
    void everySlipIsRefusedAndNoCorrectEditIs() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed);
            shop.name = "seed" + seed;
            mode = seed % 2 == 0 ? "" : "--project";
            var steps = new ArrayList<>(slips(random));
            steps.addAll(correctEdits());
            Collections.shuffle(steps, random);
            for (Step step : steps) {
                nextRelease();
                shop.passes(usual());
                nextRelease();
                step.run();
            }
            assertThat(shop.stack().toString()).doesNotContain("hunter2");
        }
    }

    private List<Step> slips(Random random) {
        var slips = new ArrayList<Step>();
        for (String name : List.of("BARE", "PASSWORD", "INHERITED", "IN_DSN", "ACCOUNT", "REPLICAS", "TAG")) {
            slips.add(() -> {
                shop.variables.compute(name, (_, _) -> random.nextBoolean() ? "" : null);
                shop.refusesUntilAccepted(usual(), "empty:" + name);
            });
        }
        if (!mode.isEmpty()) {
            // A stack file with an empty secret is invalid.
            slips.add(() -> {
                shop.variables.put("KEY", "");
                shop.refusesUntilAccepted(usual(), "empty:KEY");
            });
        }
        slips.add(() -> {
            shop.write("app.env", "INHERITED\nWRITTEN=\n");
            shop.refusesUntilAccepted(usual(), "empty:WRITTEN");
        });
        slips.add(() -> {
            Files.delete(directory.resolve("local.env"));
            shop.refusesUntilAccepted(usual(), "input:local.env");
        });
        slips.add(() -> shop.refusesUntilAccepted(files("", "@production.env"), "input:production.yml"));
        slips.add(() -> shop.refuses(files("@production.yml", ""), "input:production.env"));
        slips.add(() -> {
            Files.delete(directory.resolve("production.yml"));
            shop.refuses(files("", "@production.env"), "input:production.yml");
        });
        slips.add(() -> {
            shop.refusesUntilAccepted(files("@staging.yml", "@production.env"), "input:production.yml");
            nextRelease();
            shop.refusesUntilAccepted(usual(), "input:staging.yml");
        });
        slips.add(() -> {
            shop.refusesUntilAccepted(files("@production.yml", "@staging.env"), "input:production.env");
            nextRelease();
            shop.refusesUntilAccepted(usual(), "input:staging.env");
        });
        return slips;
    }

    private List<Step> correctEdits() {
        return List.of(
                () -> {
                    // The default equals the value, and the override replaces the other variable.
                    shop.variables.keySet().removeAll(List.of("LEVEL", "SHADOWED"));
                    shop.passes(usual());
                },
                () -> {
                    shop.write("shop.yml", SHOP.replace("${PASSWORD}", "").replace("- BARE", "- BARE="));
                    shop.variables.keySet().removeAll(List.of("PASSWORD", "BARE"));
                    shop.passes(usual());
                },
                () -> {
                    shop.write("app.env", "INHERITED\n");
                    shop.write("production.yml", "services: {web: {environment: {OTHER: one}}}");
                    shop.variables.put("PASSWORD", "rotated");
                    shop.passes(usual());
                },
                () -> {
                    Files.delete(directory.resolve("production.yml"));
                    Files.delete(directory.resolve("production.env"));
                    Path override = shop.write("live.yml", PRODUCTION.replace("production", "live"));
                    Path variables = shop.write("live.env", "REGION=us\nDSN=other\n");
                    shop.refusesUntilAccepted(
                            files("@live.yml", "@live.env"), "input:production.yml", "input:production.env");
                    Files.delete(override);
                    Files.delete(variables);
                    nextRelease();
                    shop.refusesUntilAccepted(usual(), "input:live.yml", "input:live.env");
                },
                () -> {
                    shop.write(
                            "shop.yml",
                            SHOP.replace("development", "production").replace("${SHADOWED:-}", "fixed"));
                    shop.passes(files("", "@production.env"));
                },
                () -> {
                    shop.variables.putAll(Map.of("REGION", "us", "DSN", "other"));
                    shop.passes(files("@production.yml", ""));
                    shop.variables.keySet().removeAll(List.of("REGION", "DSN"));
                    nextRelease();
                    shop.refusesUntilAccepted(usual(), "input:production.env");
                },
                () -> {
                    for (String release : List.of("tmp.Ab3dEfGhIj", "tmp.Zy9xWvUtSr")) {
                        shop.write(release, "services: {web: {environment: {RELEASE: " + release + "}}}");
                        shop.passes(usual() + " -c @" + release);
                    }
                    shop.refuses(files("@tmp.Ab3dEfGhIj", "@production.env"), "input:production.yml");
                    shop.refusesUntilAccepted(usual(), "input:temporary-override");
                });
    }

    private void writeServices() throws IOException {
        shop.write("web.yml", "services: {web: {image: 'app:${TAG:-1}', environment: [TOKEN], " + FAST + "}}");
        shop.write("db.yml", "services: {db: {image: 'app:${TAG:-1}', " + FAST + "}}");
        shop.write("production.yml", PRODUCTION);
    }

    @Test
    void standardInputIsAFileWithoutAName() throws IOException {
        writeServices();
        shop.variables.put("TOKEN", "hunter2");
        shop.passes("-c @web.yml -c @production.yml");
        shop.stdin = Files.readString(directory.resolve("web.yml"));
        shop.variables.put("TAG", "2");
        shop.passes("-c - -c @production.yml");
        shop.variables.put("TOKEN", "");
        shop.refuses("-c - -c @production.yml", "empty:TOKEN");
        shop.variables.put("TOKEN", "hunter2");
        assertThat(shop.deploy("-c -").code()).isEqualTo(8);
        shop.passes("-c @web.yml -c @production.yml");

        for (String release : List.of("one", "two")) {
            shop.stdin = "services: {web: {environment: {RELEASE: " + release + "}}}";
            shop.passes("-c @web.yml -c @production.yml -c -");
        }
        shop.refuses("-c @web.yml -c -", "input:production.yml");
        shop.refusesUntilAccepted("-c @web.yml -c @production.yml", "input:temporary-override");
    }

    @Test
    void anotherFirstFileIsRefusedOnceInEachDirection() throws IOException {
        writeServices();
        shop.write("next.yml", "services: {web: {image: 'app:2', environment: {LOGIN: required}, " + FAST + "}}");
        shop.write("production.yml", "services: {web: {image: 'app:3'}}");
        shop.passes("-c @web.yml");

        shop.refusesUntilAccepted("-c @next.yml", "input:web.yml");
        shop.refusesUntilAccepted("-c @web.yml -c @production.yml", "input:next.yml");
        shop.passes("-c @next.yml -c @production.yml");
        shop.refusesUntilAccepted("-c @production.yml", "input:next.yml");
    }

    @Test
    void aFileOfTheSameNameInAnotherDirectoryIsAnotherFile() throws IOException {
        Files.createDirectory(directory.resolve(".git"));
        for (String stage : List.of("production", "staging")) {
            Files.createDirectory(directory.resolve(stage));
            shop.write(
                    stage + "/stack.yml",
                    "services: {web: {image: 'app:1', environment: {MODE: " + stage + "}, " + FAST + "}}");
        }
        shop.passes("-c @production/stack.yml");

        shop.refuses("-c @staging/stack.yml", "input:production/stack.yml");
    }

    @Test
    void anotherOrderOfFilesIsRefused() throws IOException {
        shop.write(
                "web.yml", "services: {web: {image: 'app:1', environment: {MODE: base, DB: '${DB}'}, " + FAST + "}}");
        shop.write("common.yml", PRODUCTION.replace("production", "common"));
        shop.write("production.yml", PRODUCTION);
        shop.write("common.env", "DB=common\n");
        shop.write("production.env", "DB=production\n");
        String variables = " --env-file @common.env --env-file @production.env";
        String files = "-c @web.yml -c @common.yml -c @production.yml";
        shop.passes(files + variables);

        shop.refuses("-c @web.yml -c @production.yml -c @common.yml" + variables, "input:production.yml");
        shop.refuses("-c @production.yml -c @common.yml -c @web.yml" + variables, "input:web.yml");
        shop.refusesUntilAccepted(files + " --env-file @production.env --env-file @common.env", "input:production.env");
    }

    @Test
    void generatedFilesMayChangeTheirNames() throws IOException {
        String previous = "";
        for (String build : List.of("7", "12", "Xy3kQz")) {
            if (!previous.isEmpty()) {
                Files.delete(directory.resolve("stack-" + previous + ".yml"));
                Files.delete(directory.resolve("build-" + previous + ".env"));
            }
            shop.write(
                    "stack-" + build + ".yml",
                    "services: {web: {image: 'app:1', environment: {A: '" + build + "', B: '${B}'}, " + FAST + "}}");
            shop.write("build-" + build + ".env", "B=" + build);
            shop.passes("-c @stack-" + build + ".yml --env-file @build-" + build + ".env");
            previous = build;
        }

        Files.delete(directory.resolve("build-Xy3kQz.env"));
        shop.write("dev2.env", "B=other");
        shop.refuses("-c @stack-Xy3kQz.yml --env-file @dev2.env", "input:build-Xy3kQz.env");
    }

    @Test
    void numberedFirstFilesThatARunnerKeepsAreRefusedOnlyOnce() throws IOException {
        for (String name : List.of("release-1", "release-2", "release-3", "staging")) {
            shop.write(
                    name + ".yml", "services: {web: {image: 'app:1', environment: {A: " + name + "}, " + FAST + "}}");
        }
        shop.passes("-c @release-1.yml");
        shop.refuses("-c @release-2.yml", "input:release-1.yml");
        shop.passes("-c @release-2.yml --accept input:release-1.yml");

        shop.passes("-c @release-3.yml");
        shop.refuses("-c @staging.yml", "input:release-3.yml");
    }

    @Test
    void aVariableWithADefaultBecomesOptionalUnlessItHoldsAPassword() throws IOException {
        shop.write(
                "web.yml",
                "services: {web: {image: 'app:1', environment: {JOB: '${JOB:-}', URL: 'db://app:${PW:-dev}@db', KEY: '${KEY}'}, "
                        + FAST + "}}");
        for (String name : List.of("JOB", "PW", "KEY")) {
            for (int round = 0; round < 2; round++) {
                shop.variables.putAll(Map.of("JOB", "1", "PW", "hunter2", "KEY", "k"));
                shop.passes("-c @web.yml");
                shop.variables.remove(name);
                if (round == 1 && name.equals("JOB")) {
                    shop.passes("-c @web.yml");
                } else {
                    shop.refusesUntilAccepted("-c @web.yml", "empty:" + name);
                }
            }
        }
    }

    @Test
    void onlyAVariableThatAServiceGainsMustBeDefined() throws IOException {
        String file = "services: {web: {image: 'app:${TAG}${SUFFIX}', environment: [%s], " + FAST + "}%s}";
        shop.write("web.yml", file.formatted("A=1", ""));
        shop.variables.put("TAG", "1");
        shop.passes("-c @web.yml");
        shop.variables.putAll(Map.of("TAG", "2", "BLANK", ""));
        shop.write(
                "web.yml",
                file.formatted(
                        "BARE, 'B=${OPTIONAL:-}', 'C=${BLANK}'",
                        ", added: {image: 'app:1', environment: ['D=${OTHER}']}"));
        shop.passes("-c @web.yml");

        shop.write("web.yml", file.formatted("'TOKEN=${ADMIN_TOKEN}'", ""));
        shop.refusesUntilAccepted("-c @web.yml", "empty:ADMIN_TOKEN");
    }

    @Test
    void aScheduleStopsOnlyIfItLeavesTheFileThatDeployedIt() throws IOException {
        writeServices();
        String job = "services: {%s: {image: 'app:1', x-schedule: '@daily', deploy: {mode: replicated-job}}}";
        shop.write("backup.yml", job.formatted("backup"));
        shop.passes("-c @web.yml");
        shop.passes("-c @backup.yml");
        shop.variables.put("TAG", "2");

        shop.passes("-c @web.yml");
        assertThat(shop.cluster.state().services().values()).noneMatch(Service::stopped);

        shop.stdin = job.formatted("piped").replace("services: {", "services: {api: {image: 'app:1', " + FAST + "}, ");
        shop.passes("-c -");
        shop.stdin = "services: {other: {image: 'app:1', " + FAST + "}}";
        shop.passes("-c -");
        assertThat(shop.cluster.state().services().values()).noneMatch(Service::stopped);

        shop.write("backup.yml", job.formatted("dump"));
        shop.passes("-c @backup.yml");
        assertThat(shop.cluster.state().services().values().filter(Service::stopped))
                .extracting(Service::name)
                .containsExactly("shop_backup");

        shop.stdin = "services: {api: {image: 'app:1', " + FAST + "}}";
        shop.passes("-c -");
        assertThat(shop.cluster.state().services().values().filter(Service::stopped))
                .extracting(Service::name)
                .containsExactlyInAnyOrder("shop_backup", "shop_piped");
    }

    @Test
    void eachServiceKeepsItsOwnRecord() throws IOException {
        writeServices();
        shop.passes("-c @web.yml -c @production.yml -c @db.yml");
        shop.variables.put("TAG", "2");
        shop.passes("-c @db.yml");
        shop.passes("-c @web.yml -c @db.yml --service db");
        shop.refuses("-c @web.yml", "input:production.yml");
        assertThat(shop.run("diff --resolve-image never -c @web.yml").out()).contains("input:production.yml");
        shop.passes("-c @web.yml -c @production.yml");
    }

    @Test
    void anUnchangedDeployAfterAnUpgradeRecordsItsInputs() throws Exception {
        writeServices();
        shop.variables.put("TOKEN", "hunter2");
        shop.passes("-c @web.yml -c @production.yml");
        shop.forgetInputs();

        shop.variables.put("TOKEN", "");
        assertThat(shop.refuses("-c @web.yml -c @production.yml", "empty:TOKEN").err())
                .doesNotContain("hunter2");
        shop.variables.put("TOKEN", "hunter2");
        shop.passes("-c @web.yml -c @production.yml");

        assertThat(shop.revision().number()).isEqualTo(1);
        assertThat(shop.revision().inputs().get("web"))
                .extracting(DeployInput::name)
                .containsExactly("web.yml", "production.yml", "TOKEN");
        shop.refuses("-c @web.yml", "input:production.yml");
    }

    @Test
    void aValueThatAnEmptyEntryUsedToTakeFromTheShellIsNotDroppedUnnoticed() throws Exception {
        String file = "services: {web: {image: 'app:1', environment: ['TOKEN=%s'], " + FAST + "}}";
        shop.variables.put("TOKEN", "hunter2");
        // This is the service that docker stack and 1.5.0 deploy for an empty entry.
        shop.write("web.yml", file.formatted("hunter2"));
        shop.passes("-c @web.yml");
        shop.forgetInputs();

        shop.write("web.yml", file.formatted(""));
        assertThat(shop.refuses("-c @web.yml", "empty:TOKEN").err())
                .contains("give the entry the value ${TOKEN}")
                .doesNotContain("hunter2");
        shop.write("web.yml", file.formatted("${TOKEN}"));
        shop.passes("-c @web.yml");
        assertThat(shop.revision().number()).isEqualTo(1);

        // With a record, emptying the entry is an edit of the file.
        shop.write("web.yml", file.formatted(""));
        shop.passes("-c @web.yml");
        assertThat(shop.revision().number()).isEqualTo(2);
    }

    @Test
    void aClientThatReportsNoInputsIsNotRefusedAndErasesNoRecord() throws IOException {
        writeServices();
        shop.passes("-c @web.yml -c @production.yml");
        var record = shop.revision().inputs();

        String line = "deploy --detach --resolve-image never -c " + directory.resolve("web.yml") + " shop";
        ProcessRun older = ProcessRun.over(shop.cluster.channel(new WithoutInputs()), line.split(" ", -1));

        assertThat(older.code()).as("%s", older).isZero();
        assertThat(shop.revision().number()).isEqualTo(2);
        assertThat(shop.revision().inputs()).isEqualTo(record);
    }

    /** Sends a deploy without a report of its inputs. */
    private static final class WithoutInputs implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                @SuppressWarnings("unchecked") // The copy has the type of the original.
                public void sendMessage(Q message) {
                    super.sendMessage(
                            message instanceof DeployRequest deploy
                                    ? (Q) deploy.toBuilder().clearInputs().build()
                                    : message);
                }
            };
        }
    }

    @Test
    void aRecordThatIsTooLargeIsLeftOut() throws IOException {
        writeServices();
        var entries = new StringBuilder();
        for (int index = 0; entries.length() <= Limits.REVISION_INPUT_CHARACTERS; index++) {
            entries.append("N".repeat(200)).append(index).append("=1\n");
        }
        shop.write("large.env", entries.toString());
        shop.write("db.yml", "services: {db: {image: 'app:1', env_file: [large.env], " + FAST + "}}");

        shop.passes("-c @db.yml -c @web.yml");

        assertThat(shop.revision().inputs()).containsOnlyKeys("web");
    }

    @Test
    void aRollbackRestoresTheRecord() throws Exception {
        writeServices();
        shop.passes("-c @web.yml");
        shop.awaitSettled();
        shop.passes("-c @web.yml -c @production.yml");
        shop.awaitSettled();

        assertThat(shop.run("rollback").code()).isZero();
        assertThat(shop.revision().inputs().get("web"))
                .extracting(DeployInput::name)
                .containsExactly("web.yml");
        assertThat(shop.run("rollback --to 2").code()).isZero();
        shop.refuses("-c @web.yml", "input:production.yml");
    }

    @Test
    void aRetryOfAFailedReleaseIsNotRefusedAgain() throws Exception {
        writeServices();
        shop.variables.put("TOKEN", "hunter2");
        shop.passes("-c @web.yml -c @production.yml");
        shop.awaitSettled();
        shop.variables.put("TAG", "missing");
        shop.passes("-c @web.yml --on-failure rollback --accept input:production.yml");
        Await.until(
                "the release is rolled back",
                Duration.ofMinutes(1),
                () -> shop.revision().origin() instanceof RevisionOrigin.AutomaticRollback);
        shop.awaitSettled();

        shop.variables.putAll(Map.of("TAG", "2", "TOKEN", ""));
        shop.refuses("-c @web.yml", "empty:TOKEN");
        shop.variables.put("TOKEN", "hunter2");
        shop.passes("-c @web.yml");
    }

    @Test
    void aDeployThatUndoesAFailedReleaseIsNotRefused() throws Exception {
        writeServices();
        shop.passes("-c @web.yml");
        shop.awaitSettled();
        shop.variables.put("TAG", "missing");
        shop.passes("-c @web.yml --on-failure pause");
        Await.until(
                "the release has paused",
                Duration.ofMinutes(1),
                () -> shop.revision().result() != StackRevision.Result.ROLLING);

        shop.variables.remove("TAG");
        shop.passes("-c @web.yml");
    }

    @Test
    void anOverrideThatNobodyNamedIsRefusedOnlyIfItIsNew() throws Exception {
        InDirectory.run(Files.createDirectory(directory.resolve("project")), FoundOverrides.class);
    }

    /** The body of {@link #anOverrideThatNobodyNamedIsRefusedOnlyIfItIsNew}. */
    static final class FoundOverrides {
        private static final String FILE = "compose.override.yml";

        private FoundOverrides() {}

        public static void main(String[] arguments) throws Exception {
            List<String> overrides = List.of(
                    "services: {web: {environment: {MODE: development}}}",
                    "services: {web: {image: 'app:5${TAG}', command: [debug]}}",
                    "services: {debugger: {image: 'app:1', " + FAST + "}}");
            try (var shop = new DeployedShop(Path.of("").toAbsolutePath())) {
                shop.write("compose.yml", "services: {web: {image: 'app:${TAG}', " + FAST + "}}");
                for (int index = 0; index < 2 * overrides.size(); index++) {
                    shop.write(FILE, overrides.get(index / 2));
                    shop.name = "pipeline" + index;
                    release(shop, "--project -c compose.yml", index % 2 == 0);
                    if (index % 2 == 0) {
                        shop.passes("--project");
                        assertThat(shop.revision().inputs().get("web"))
                                .noneMatch(input -> input.name().equals(FILE));
                    } else {
                        shop.refusesUntilAccepted("--project", "input:" + FILE);
                    }

                    shop.name = "laptop" + index;
                    release(shop, "--project", index % 2 == 0);
                    shop.passes("--project");
                }
            }
        }

        private static void release(DeployedShop shop, String options, boolean recorded) throws InterruptedException {
            shop.variables.put("TAG", "1");
            shop.passes(options);
            if (!recorded) {
                shop.forgetInputs();
            }
            shop.variables.put("TAG", "2");
        }
    }
}
