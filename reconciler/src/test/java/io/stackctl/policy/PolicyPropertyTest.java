package io.stackctl.policy;

import static io.stackctl.policy.PolicyExamples.map;
import static io.stackctl.policy.PolicyExamples.put;
import static io.stackctl.policy.PolicyExamples.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Platform;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.GoTemplate;
import io.stackctl.view.TaskPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Generates stacks, grants, names and templates, and compares the policy's verdict with what nodes would really expand. {@code
 * -Dpolicy.seed=N} replays one seed.
 */
@Tag("slow")
class PolicyPropertyTest {
    private static final int SEEDS = 3_000;
    private static final List<String> STACKS =
            List.of("shop", "shop_x", "shop_1", "Shop", "shop-x", "blog", "blog_shop");
    private static final List<String> PATTERNS = List.of("shop", "shop", "shop_x", "shop*", "shop_*", "*shop", "s*x");
    private static final List<String> TEXTS = List.of("x", "1", "_", "x_", "1_", "data", "h", "ost", "host", "-", "X_");
    private static final List<String> ACTIONS = List.of(
            "{{.Task.Slot}}",
            "{{ .Task.Slot }}",
            "{{.Task.ID}}",
            "{{.Task.Name}}",
            "{{.Node.ID}}",
            "{{.Node.Hostname}}",
            "{{.Service.Name}}",
            "{{\"ost\"}}",
            "{{\"x_data\"}}",
            " {{- \"_data\"}}",
            "{{/* */}}",
            "{{index .Service.Labels \"v\"}}",
            "{{printf \"%c\" 95}}",
            "{{if eq .Task.Slot \"2\"}}host{{end}}");

    private static LongStream seeds() {
        return Optional.ofNullable(Long.getLong("policy.seed"))
                .map(LongStream::of)
                .orElse(LongStream.range(0, SEEDS));
    }

    @Test
    void everyExpansionOfAnAcceptedVolumeNameIsTheCallersOwnPlainVolume() {
        long acceptedTemplates =
                seeds().filter(seed -> new Case(seed).checkVolume()).count();

        assertThat(acceptedTemplates).isGreaterThanOrEqualTo(seeds().count() / 20);
    }

    @Test
    void anAcceptedNameIsNeverUnderThePrefixOfAnOutsideStack() {
        long accepted = seeds().filter(seed -> new Case(seed).checkName()).count();

        assertThat(accepted).isGreaterThanOrEqualTo(seeds().count() / 20);
    }

    private static final class Case {
        private final long seed;
        private final SplittableRandom random;
        private final Grant grant;
        private final String own;
        private final List<String> stacks = new ArrayList<>();
        /** The volumes that outside stacks declare, and the bind volumes of an admin. */
        private final List<String> forbidden = new ArrayList<>();

        private ClusterState state = ClusterState.EMPTY;

        Case(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            grant = new Grant(Grant.Role.DEPLOY, List.of(any(PATTERNS)), List.of());
            own = any(STACKS.stream().filter(grant::covers).toList());
            for (var stack : STACKS) {
                if (stack.equals(own) || random.nextBoolean()) {
                    stacks.add(stack);
                    state = state.with(new Change.PutStack(new Stack(new StackId(stack), stack, List.of(), false)));
                    declare(stack);
                }
            }
        }

        private void declare(String stack) {
            var name = (random.nextInt(4) == 0 ? own : stack) + "_"
                    + any(List.of("host", "data", "x_data", "1", "data{{.Task.Slot}}"));
            var mount = grant.covers(stack)
                    ? volume(name, "", "type", "none", "o", "bind", "device", "/etc")
                    : Records.with(volume(name, ""), "labels", map(Namespace.LABEL, stack));
            var spec = mounting(stack + "_old", mount);
            state = state.with(put(stack, spec));
            forbidden.addAll(expansions(name, spec));
        }

        /** Returns whether the name was a template and was accepted. */
        boolean checkVolume() {
            var name = name(true);
            var written = volume(name, "");
            var spec = Records.with(mounting(own + "_web", written), "labels", map("v", any(List.of("x_data", "host"))))
                    .withMode(random.nextInt(4) == 0 ? new Mode.Global() : new Mode.Replicated(3));
            var policy = new SpecPolicy(grant);
            if (!policy.check(state, put(own, spec)).isEmpty()) {
                return false;
            }
            for (var expanded : expansions(name, spec)) {
                var what = "seed %d: %s as %s, %s, stacks %s".formatted(seed, name, expanded, grant.text(), stacks);
                assertThat(forbidden).as(what).doesNotContain(expanded);
                assertThat(owner(expanded, false).filter(grant::covers))
                        .as(what)
                        .isPresent();
                assertThat(policy.checkMount(spec.name(), written, volume(expanded, ""), Optional.empty()))
                        .as("the node accepts what the manager did; " + what)
                        .isEmpty();
            }
            return name.contains("{{");
        }

        boolean checkName() {
            var name = name(false);
            var changes = random.nextBoolean()
                    ? put(own, NewService.of(name, "nginx:1"))
                    : List.<Change>of(new Change.PutNetwork(PolicyExamples.network(own, name)));
            if (!new SpecPolicy(grant).check(state, changes).isEmpty()) {
                return false;
            }
            assertThat(owner(name, true).filter(stack -> !grant.covers(stack)))
                    .as("seed %d: %s, %s, stacks %s", seed, name, grant.text(), stacks)
                    .isEmpty();
            return true;
        }

        /** The longest prefix that is a stack of the grant or an existing one. */
        private Optional<String> owner(String name, boolean anyCase) {
            return IntStream.iterate(name.length() - 1, end -> end > 0, end -> end - 1)
                    .filter(end -> name.charAt(end) == '_')
                    .mapToObj(end -> name.substring(0, end))
                    .flatMap(prefix -> grant.covers(prefix)
                            ? Optional.of(prefix).stream()
                            : stacks.stream()
                                    .filter(stack -> !grant.covers(stack))
                                    .filter(stack -> anyCase ? stack.equalsIgnoreCase(prefix) : stack.equals(prefix)))
                    .findFirst();
        }

        private String name(boolean templates) {
            var start = random.nextInt(4) == 0 ? any(STACKS) : own;
            return (random.nextInt(12) == 0 ? start.toUpperCase(Locale.ROOT) : start)
                    + (random.nextInt(8) == 0 ? "" : "_")
                    + IntStream.rangeClosed(0, random.nextInt(3))
                            .mapToObj(_ -> any(templates && random.nextBoolean() ? ACTIONS : TEXTS))
                            .collect(Collectors.joining());
        }

        private static List<String> expansions(String name, ServiceSpec spec) {
            var template = GoTemplate.parse(name, TaskPlaceholders.FUNCTIONS);
            var all = new ArrayList<String>();
            int replica = 0;
            for (var id : List.of("x", "host", "1")) {
                var node = new NodeId(id);
                var slot = spec.mode().onEachNode() ? new Slot.OnNode(node) : new Slot.Replica(++replica);
                var task = new TaskKey(new ServiceId(id), new TaskId(id));
                for (var hostname : List.of(id, "x_data")) {
                    var data = TaskPlaceholders.data(task, slot, spec, node, hostname, new Platform("linux", "amd64"));
                    all.add(template.applyStrictly(data, 10_000));
                }
            }
            return all;
        }

        private static ServiceSpec mounting(String service, MountSpec mount) {
            return Records.with(NewService.of(service, "nginx:1"), "container.mounts", List.of(mount));
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
