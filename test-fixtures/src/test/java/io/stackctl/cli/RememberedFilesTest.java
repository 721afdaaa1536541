package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrintedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that names no files uses those of its stack's last deploy. The scenarios run in a directory named {@code shop}. */
@Tag("slow")
class RememberedFilesTest {
    @TempDir
    private Path root;

    @Test
    void stacksRememberTheirFilesAndWhoseTheyAre() throws Exception {
        InDirectory.run(Files.createDirectory(root.resolve("shop")), Scenarios.class);
    }

    @Test
    void aMonthOfWorkMeetsOnlyAmbiguousRefusalsAndThoseOnce() throws Exception {
        InDirectory.run(
                Files.createDirectory(root.resolve("shop")),
                Months.class,
                String.valueOf(Integer.getInteger("simulation.seeds", 2)));
    }

    static final class Scenarios {
        private static final String WEB =
                "services: {web: {image: 'app:${TAG:-1}', environment: {DB: '${DB:-development}'}, volumes: ['data:/data'], "
                        + Workplace.FAST + "}}\nvolumes: {data: {}}\n";

        private final Workplace work;

        private Scenarios(Workplace work) {
            this.work = work;
        }

        public static void main(String[] arguments) throws Exception {
            try (var work = new Workplace()) {
                work.commit("compose.yaml", WEB);
                work.commit(
                        "compose.override.yaml", "services: {web: {ports: ['5432:80'], environment: {DEBUG: '1'}}}");
                work.commit("deploy/plain.yml", WEB);
                work.commit("apps/one/backend/compose.yaml", WEB);
                work.commit("apps/two/backend/compose.yaml", WEB.replace("development", "two"));
                work.freshClone();
                work.write("production.env", "DB=production\n");
                work.write("staging.env", "DB=staging\n");
                var scenarios = new Scenarios(work);
                scenarios.anOverrideThatOpensAPortNeedsConsentOnce();
                scenarios.eachStackGetsItsOwnFiles();
                scenarios.aMissingFileLeavesItToTheGate();
                scenarios.theRecordLastsAsLongAsTheVolumes();
                scenarios.differentFirstFilesNeedAChoice();
                scenarios.aSecondProjectOfAMonorepoIsATakeover();
                scenarios.aRollbackRestoresTheFiles();
                scenarios.aGeneratedDirectoryIsNoOtherProject();
                scenarios.onlyACommittedEntryMayLeaveATrackedFile();
            }
        }

        private void anOverrideThatOpensAPortNeedsConsentOnce() {
            String refusal = work.deploy(8, "--project dev").err();
            assertThat(refusal)
                    .contains(
                            "reads compose.yaml, compose.override.yaml; it opens port 5432 of web",
                            "--accept input:compose.override.yaml");
            work.run(0, String.join(" ", PrintedCommand.in(refusal, "deploy", "dev -> closed")));
            assertThat(work.environment("closed_web")).doesNotContain("DEBUG=1");
            work.deploy(0, "--project --accept input:compose.override.yaml dev");
            work.run(0, "rm dev");
            work.deploy(0, "--project dev");
        }

        private void eachStackGetsItsOwnFiles() throws IOException {
            work.deploy(0, "--project -c compose.yaml --env-file production.env shop");
            work.deploy(0, "-c deploy/plain.yml --env-file staging.env staging");
            work.variables.put("TAG", "2");

            assertThat(work.run(2, "diff --exit-code --resolve-image never staging")
                            .err())
                    .contains("Using deploy/plain.yml, staging.env");
            assertThat(work.deploy(0, "").err())
                    .contains("Using compose.yaml, production.env", "compose.override.yaml");
            work.deploy(0, "staging");
            work.run(0, "up -d --resolve-image never staging");
            work.deploy(0, "-c compose.yaml --env-file production.env");

            assertThat(work.environment("shop_web")).containsExactly("DB=production");
            assertThat(work.environment("staging_web")).containsExactly("DB=staging");
            work.write(".env", "TAG=7\n");
            work.variables.clear();
            work.write("production.env", "DB=production\nTAG=2\n");
            work.run(0, "run -d web true");
            work.write("staging.env", "DB=staging\nTAG=2\n");
            work.run(0, "run -d --build staging_web true");
            Files.delete(Path.of(".env"));
            work.variables.put("TAG", "2");
            String refusal = work.deploy(8, "--env-file staging.env shop").err();
            assertThat(refusal).contains("input:production.env");
            work.run(0, String.join(" ", PrintedCommand.in(refusal, "deploy")));
            assertThat(work.environment("shop_web")).containsExactly("DB=production");
        }

        private void aMissingFileLeavesItToTheGate() throws IOException {
            Files.delete(Path.of("production.env"));
            work.write(".env", "DB=laptop\n");

            assertThat(work.deploy(8, "").err())
                    .contains("production.env cannot be found here", "--accept input:production.env")
                    .doesNotContain("run:");

            Files.delete(Path.of(".env"));
            work.write("production.env", "DB=production\n");
        }

        private void theRecordLastsAsLongAsTheVolumes() throws InterruptedException {
            work.run(0, "status --wait shop");
            work.run(0, "rm shop");
            assertThat(work.deploy(8, "-c compose.yaml shop").err()).contains("input:production.env");
            work.deploy(0, "");
            assertThat(work.environment("shop_web")).containsExactly("DB=production");

            work.run(0, "status --wait shop");
            work.run(0, "rm shop");
            work.cluster.commitElsewhere(new Change.RemoveVolume("shop_data"));
            Await.until(
                    "the volume is gone",
                    Duration.ofMinutes(1),
                    () -> !work.cluster.state().volumes().contains("shop_data"));
            work.deploy(1, "");
            work.deploy(0, "-c compose.yaml shop");
        }

        private void differentFirstFilesNeedAChoice() throws IOException {
            work.write("backup.yml", "services: {backup: {image: 'app:1', " + Workplace.FAST + "}}");
            work.deploy(0, "-c backup.yml staging");

            assertThat(work.deploy(1, "staging").err()).contains("deploy/plain.yml", "backup.yml", "-c");
        }

        private void aRollbackRestoresTheFiles() throws IOException {
            work.write("wrong.yml", "services: {web: {environment: {DB: wrong}}}");
            work.run(0, "deploy --resolve-image never -c deploy/plain.yml --env-file production.env undone");
            work.run(
                    0,
                    "deploy --resolve-image never -c deploy/plain.yml -c wrong.yml --env-file production.env undone");
            work.run(0, "rollback undone");

            work.deploy(0, "undone");

            assertThat(work.environment("undone_web")).containsExactly("DB=production");
        }

        private void aGeneratedDirectoryIsNoOtherProject() throws IOException {
            for (String commit : List.of("3f2a9c01b7de", "91c0de77aa10")) {
                Files.createDirectories(Path.of("build", commit));
                work.write("build/" + commit + "/compose.yaml", WEB.replace("development", commit));
                work.deploy(0, "--project -c build/" + commit + "/compose.yaml generated");
            }
        }

        private void onlyACommittedEntryMayLeaveATrackedFile() throws Exception {
            String line = "-c deploy/plain.yml --env-file tracked.env tracked";
            work.commit("tracked.env", "TAG=3\n");
            work.freshClone();
            work.write("tracked.env", "TAG=3\nDB=appended\n");
            work.deploy(0, line);
            work.freshClone();
            assertThat(work.deploy(8, line).err()).contains("empty:DB");

            work.commit("tracked.env", "TAG=3\nDB=committed\n");
            work.freshClone();
            work.deploy(0, line);
            work.run(0, "status --wait tracked");
            work.run(0, "rm tracked");
            work.commit("tracked.env", "TAG=3\n");
            work.freshClone();
            work.deploy(0, line);
        }

        private void aSecondProjectOfAMonorepoIsATakeover() {
            work.deploy(0, "--project -c apps/one/backend/compose.yaml");
            work.run(0, "status --wait backend");

            for (String step : List.of("ls", "rm backend")) {
                work.run(0, step);
                assertThat(work.deploy(8, "--project -c apps/two/backend/compose.yaml")
                                .err())
                        .contains("--accept takeover:./apps/one/backend")
                        .doesNotContain("input:");
            }
            work.deploy(0, "--project -c apps/two/backend/compose.yaml two");
        }
    }

    /** A pipeline takes its secrets from the shell, a laptop from an untracked file, and a tracked file has the other settings. */
    static final class Months {
        private static final int DAYS = 22;

        private final Workplace work;
        private final Random random;
        private final String production;
        private final String staging;
        private final String mode;

        /** The ambiguous changes that have been refused, each of which is refused only once. */
        private final Set<String> refused = new TreeSet<>();

        private final SortedMap<String, String> flags = new TreeMap<>();
        private int tag;

        private Months(Workplace work, int seed) {
            this.work = work;
            this.random = new Random(seed);
            this.production = "shop" + seed;
            this.staging = "staging" + seed;
            this.mode = seed % 2 == 0 ? "--project " : "";
        }

        public static void main(String[] arguments) throws Exception {
            try (var work = new Workplace()) {
                for (int seed = 0; seed < Integer.parseInt(arguments[0]); seed++) {
                    new Months(work, seed).run();
                }
            }
        }

        private void run() throws Exception {
            commit("");
            pipeline(staging);
            pipeline(production);
            for (int day = 0; day < DAYS; day++) {
                if (random.nextInt(3) == 0) {
                    flags.compute("FLAG" + random.nextInt(2), (_, value) -> value == null ? "on" : null);
                    commit("");
                }
                switch (random.nextInt(5)) {
                    case 0 -> laptop();
                    case 1 -> preview(production + "-pr" + day);
                    case 2 -> slip();
                    default -> pipeline(staging);
                }
                pipeline(production);
                assertThat(work.environment(production + "_web"))
                        .contains("PASSWORD=of-" + production, "MODE=production");
            }
        }

        private void commit(String addedVariable) throws Exception {
            work.commit(
                    "compose.yaml",
                    "services: {web: {image: 'app:${TAG}', environment: ['PASSWORD=${PASSWORD:-dev}', 'JOB=${JOB:-}', 'A=${FLAG0:-off}', 'B=${FLAG1:-off}', MODE=development"
                            + addedVariable + "], " + Workplace.FAST + "}}");
            work.commit("production.yml", "services: {web: {environment: {MODE: production}}}");
            work.commit("staging.yml", "services: {web: {environment: {MODE: staging}}}");
            work.commit(
                    "settings.env",
                    flags.keySet().stream().map(name -> name + "=on\n").collect(Collectors.joining()));
        }

        private String files(String stack) {
            return mode + "-c compose.yaml -c " + (stack.equals(production) ? "production.yml" : "staging.yml")
                    + " --env-file settings.env ";
        }

        private void job(String stack) throws Exception {
            work.freshClone();
            work.variables.putAll(Map.of(
                    "CI",
                    "true",
                    "TAG",
                    String.valueOf(++tag % 99 + 1),
                    "JOB",
                    "job-" + tag,
                    "PASSWORD",
                    "of-" + stack));
        }

        /** Once a stack exists, half of the jobs name no files. */
        private void pipeline(String stack) throws Exception {
            job(stack);
            boolean exists = work.cluster.state().deployRecords().contains(stack);
            work.deploy(0, (exists && random.nextBoolean() ? "" : files(stack)) + stack);
        }

        private void preview(String stack) throws Exception {
            pipeline(stack);
            pipeline(stack);
            work.run(0, "rm --detach " + stack);
        }

        /** The laptop has no job, and keeps the password in a file. Whether either is meant cannot be known the first time. */
        private void laptop() throws Exception {
            job(production);
            work.variables.keySet().retainAll(List.of("TAG"));
            work.write("secrets.env", "PASSWORD=rotated-" + tag + "\n");
            String line = files(production) + "--env-file secrets.env " + production;
            if (refused.add("laptop")) {
                work.deploy(8, line);
                line += " --accept empty:JOB --accept input:secrets.env";
            }
            work.deploy(0, line);
        }

        private void slip() throws Exception {
            int kind = random.nextInt(5);
            commit(kind == 0 ? ", 'TOKEN=${FORGOTTEN}'" : "");
            job(production);
            String line = switch (kind) {
                case 0, 1 -> files(production);
                case 2 -> files(staging);
                case 3 -> mode + "-c compose.yaml --env-file settings.env ";
                default -> files(production) + "--env-file .env ";
            };
            if (kind == 1 || kind == 4) {
                work.variables.remove("PASSWORD");
                work.write(".env", "PASSWORD=development\n");
            }
            List<String> before = work.environment(production + "_web");

            work.deploy(8, line + production);

            assertThat(work.environment(production + "_web")).isEqualTo(before);
            commit("");
        }
    }
}
