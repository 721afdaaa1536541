package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.simulation.scenario.ComposeSetting.Trait;
import io.stackctl.wire.proto.DeployRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds, changes, removes and rolls back every compose setting, among random others, and checks three laws:
 *
 * <ol>
 *   <li>A task restarts exactly when the plan names a field that requires it.
 *   <li>After a rollback to a revision, the diff against that revision's file is empty, or the rollback names
 *       what it cannot restore.
 *   <li>The diff against an export is empty.
 * </ol>
 *
 * <p>A round has one seed for each setting. With {@code -Dsettings.rounds=4}, each setting gets every kind of deploy.
 * {@code -Dsettings.seed=N} replays one seed.
 */
@Tag("simulation")
@Tag("seeded")
class SettingLawsTest {
    private static final String STACK = "demo";
    private static final int OTHER_SETTINGS = 3;
    private static final List<ComposeSetting> SETTINGS = ComposeSetting.all();
    private static final List<String> UNORDERED_LISTS =
            List.of("volumes", "tmpfs", "extra_hosts", "secrets", "configs", "cap_add", "ports");
    private static final String EXTERNAL_OBJECTS = """
            services: {idle: {image: good, deploy: {replicas: 0}}}
            secrets: {a: {file: a.env}, b: {file: b.env}}
            configs: {a: {file: a.env}, b: {file: b.env}}
            """;

    private enum Kind {
        PLAIN,
        PROJECT,
        JOB,
        CANARY
    }

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(directory.resolve("a.env"), "FROM_FILE=a\n");
        Files.writeString(directory.resolve("b.env"), "FROM_FILE=b\n");
        Files.writeString(directory.resolve("library.yml"), "services: {a: {image: good, user: a}, b: {image: good}}");
    }

    @Test
    void planDeployRollbackAndExportAgree() {
        var failures = new ArrayList<AssertionError>();
        for (int seed : seeds()) {
            var setting = SETTINGS.get(seed % SETTINGS.size());
            var kind = kind(seed, setting);
            try {
                check(seed, setting, kind);
            } catch (AssertionError | RuntimeException failure) {
                failures.add(new AssertionError(
                        "seed %d, %s, %.50s: %s".formatted(seed, kind, setting.template(), failure), failure));
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.size() + " seeds failed: " + failures, failures.getFirst());
        }
    }

    private static int[] seeds() {
        Integer only = Integer.getInteger("settings.seed");
        return only != null
                ? new int[] {only}
                : IntStream.range(0, Integer.getInteger("settings.rounds", 1) * SETTINGS.size())
                        .toArray();
    }

    @Test
    void aRollbackAnnouncesThatARecreatedMigrationRunsAgain() {
        var file = ComposeSetting.yaml("""
                services: {
                  web: {image: good, depends_on: {setup: {condition: service_completed_successfully}}},
                  setup: {image: batch, deploy: {mode: replicated-job}}}
                """);
        var cluster = new ComposeCluster(0);
        cluster.deploy(edit(file, Kind.PROJECT));
        cluster.deploy(edit(ComposeSetting.yaml("services: {web: {image: good}}"), Kind.PROJECT));
        cluster.deploy(edit(file, Kind.PROJECT));

        assertThat(ComposeCluster.accepted(cluster.rollBack(STACK, 1)).steps())
                .filteredOn(PlanStep::onlyRestarts)
                .extracting(step -> step.subject().name())
                .containsExactly("demo_setup");
    }

    private static Kind kind(int seed, ComposeSetting setting) {
        if (setting.has(Trait.PROJECT)) {
            return Kind.PROJECT;
        }
        var kinds = Stream.of(Kind.values())
                .filter(kind -> kind != Kind.PROJECT || !setting.has(Trait.STACK))
                .filter(kind -> kind != Kind.JOB || !setting.has(Trait.SERVICE))
                .toList();
        return kinds.get((seed / SETTINGS.size() + seed % SETTINGS.size()) % kinds.size());
    }

    private void check(int seed, ComposeSetting setting, Kind kind) {
        var random = new SplittableRandom(seed);
        var without = randomFileWithout(setting, kind, random);
        boolean variant = random.nextBoolean();
        var first = setting.addTo(without, variant);
        var second = setting.addTo(without, !variant);
        if (setting.has(Trait.REFUSED)) {
            assertThat(new ComposeDirectory(directory, first.toString())
                            .load(ComposeDialect.STACKCTL)
                            .file())
                    .isEmpty();
            return;
        }
        var cluster = new ComposeCluster(seed);
        cluster.deploy(new ComposeDirectory(directory, EXTERNAL_OBJECTS).request("shared", ComposeDialect.STACKCTL));
        cluster.deploy(request(first.toString(), kind));
        assertUnchanged("export", cluster.diff(request(cluster.export(STACK), kind)));

        var change = edit(second, kind);
        if (!setting.has(Trait.FIXED) || cluster.diff(change) instanceof Planned.Accepted) {
            cluster.deploy(change);
        }
        cluster.deploy(edit(without, kind));
        cluster.deploy(change);
        assertUnchanged("export after edits", cluster.diff(request(cluster.export(STACK), kind)));

        var rollback = cluster.rollBack(STACK, 1);
        if (setting.has(Trait.FIXED) && rollback instanceof Planned.Refused) {
            return;
        }
        if (setting.has(Trait.LABELS)) {
            var unrestored = ComposeCluster.accepted(cluster.diff(request(first.toString(), kind))).steps().stream()
                    .filter(step -> !step.onlyRestarts() && !(step instanceof PlanStep.Keep))
                    .map(step -> step.subject().kind().name().toLowerCase(Locale.ROOT) + " "
                            + step.subject().name())
                    .toList();
            assertThat(String.join("; ", ComposeCluster.accepted(rollback).warnings()))
                    .contains(unrestored);
            assertUnchanged("labels after rollback", cluster.diff(request(second.toString(), kind)));
            return;
        }
        assertUnchanged("rollback", cluster.diff(request(first.toString(), kind)));
        assertUnchanged("export after rollback", cluster.diff(request(cluster.export(STACK), kind)));
        assertUnchanged("respelled", cluster.diff(request(respelled(first), kind)));
    }

    private static ObjectNode randomFileWithout(ComposeSetting setting, Kind kind, SplittableRandom random) {
        var file = ComposeSetting.yaml(
                "services: {web: {image: 'good:1', deploy: {replicas: 2, mode: %s}}, peer: {image: good}}"
                        .formatted(kind == Kind.JOB ? "replicated-job" : "replicated"));
        var others = new ArrayList<>(SETTINGS);
        others.removeIf(other -> !other.has(Trait.MIXES) || other.equals(setting));
        for (int i = 0; i < OTHER_SETTINGS; i++) {
            file = others.remove(random.nextInt(others.size())).addTo(file, random.nextBoolean());
        }
        return file;
    }

    /** Reverses the lists whose order has no meaning, and writes the absent ones as empty lists. */
    private static String respelled(ObjectNode file) {
        var copy = file.deepCopy();
        var web = copy.withObject("/services/web");
        for (var key : UNORDERED_LISTS) {
            var items = web.path(key).valueStream().toList();
            web.putArray(key).addAll(items.reversed());
        }
        return copy.toString();
    }

    private DeployRequest.Builder request(String text, Kind kind) {
        return new ComposeDirectory(directory, text)
                .request(STACK, kind == Kind.PROJECT ? ComposeDialect.PROJECT : ComposeDialect.STACKCTL);
    }

    private DeployRequest.Builder edit(ObjectNode file, Kind kind) {
        return request(file.toString(), kind).setPrune(true).setCanary(kind == Kind.CANARY ? 1 : 0);
    }

    private static void assertUnchanged(String description, Planned diff) {
        var plan = ComposeCluster.accepted(diff);
        assertThat(plan.steps())
                .as(description)
                .filteredOn(step -> !step.onlyRestarts()
                        && !step.equals(new PlanStep.Keep(step.subject(), PlanStep.Keep.Reason.UNCHANGED)))
                .isEmpty();
        assertThat(plan.changesStack()).as(description).isFalse();
    }

    @Test
    void everyKeyOfTheSchemaHasAGenerator() {
        var schema = JsonMapper.shared().readTree(Path.of("..", "schemas", "compose", "stack.schema.json"));
        var files = SETTINGS.stream()
                .flatMap(setting -> Stream.of(true, false)
                        .<JsonNode>map(variant -> setting.addTo(ComposeSetting.yaml(""), variant)))
                .toList();
        assertThat(missingKeys(schema, schema, List.of(), "")).contains(".services.*.volumes.bind.create_host_path");
        assertThat(missingKeys(schema, schema, files, ""))
                .as("keys to add to compose-settings.txt")
                .isEmpty();
    }

    /** The keys below one part of the schema that none of the values has. */
    private static Set<String> missingKeys(JsonNode root, JsonNode schema, List<JsonNode> values, String path) {
        var missing = new TreeSet<String>();
        if (!schema.isObject()) {
            return missing;
        }
        if (schema.has("$ref")) {
            missing.addAll(
                    missingKeys(root, root.at(schema.path("$ref").asString().substring(1)), values, path));
        }
        for (var keyword : List.of("oneOf", "anyOf", "allOf")) {
            schema.path(keyword).forEach(choice -> missing.addAll(missingKeys(root, choice, values, path)));
        }
        var children = values.stream().flatMap(JsonNode::valueStream).toList();
        missing.addAll(missingKeys(root, schema.path("items"), children, path));
        missing.addAll(missingKeys(root, schema.path("additionalProperties"), children, path + ".*"));
        schema.path("patternProperties")
                .forEach(entry -> missing.addAll(missingKeys(root, entry, children, path + ".*")));
        for (var property : schema.path("properties").properties()) {
            var key = property.getKey();
            var found = values.stream()
                    .filter(value -> value.has(key))
                    .map(value -> value.path(key))
                    .toList();
            if (found.isEmpty()) {
                missing.add(path + "." + key);
            }
            missing.addAll(missingKeys(root, property.getValue(), found, path + "." + key));
        }
        return missing;
    }
}
