package io.stackctl.simulation.operator;

import io.stackctl.cluster.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Adds the requests of clients with the deploy role to a script. Their stacks are never those of the script's admin. */
final class ScopedScript {
    private static final List<String> PATTERNS = List.of("c", "c*", "*c", "a_x", "a_*");
    private static final List<String> PREFIXES = List.of("a", "a", "b", "A", "tasks.a");
    private static final List<String> NAMES = List.of("web", "web", "db", "default", "password", "data");
    private static final List<String> TEMPLATES =
            List.of("_data-{{.Task.Slot}}", "_{{\"data\"}}", " {{- \"_data\"}}", "{{\"_data\"}}");

    private ScopedScript() {}

    /** Uses its own random numbers, so that the rest of a seed's script stays the same. */
    static List<OperatorCommand> mixedInto(List<OperatorCommand> script, long seed) {
        var random = new SplittableRandom(seed * 67 + 5);
        if (random.nextInt(4) > 0) {
            return script;
        }
        var mixed = new ArrayList<OperatorCommand>();
        for (var command : script) {
            for (int i = command instanceof OperatorCommand.Wait ? 0 : random.nextInt(4); i > 0; i--) {
                mixed.add(new OperatorCommand.Scoped(call(random)));
            }
            mixed.add(command);
        }
        return List.copyOf(mixed);
    }

    static ScopedClient.Call call(SplittableRandom random) {
        var allowed = random.nextInt(4) > 0 ? List.of("network=" + ServiceFile.EXTERNAL_NETWORK) : List.<String>of();
        var grant = new Grant(Grant.Role.DEPLOY, List.of(any(random, PATTERNS)), allowed);
        var stack =
                ScopedClient.STACKS.stream().filter(grant::covers).findFirst().orElseThrow();
        var action = any(random, List.of(ScopedClient.Action.values()));
        var prefix = random.nextInt(3) == 0 ? stack : any(random, PREFIXES);
        var rest = action == ScopedClient.Action.MOUNT && random.nextBoolean()
                ? any(random, TEMPLATES)
                : "_" + any(random, NAMES);
        var name = prefix + rest;
        if (action == ScopedClient.Action.MOUNT && !name.contains("{{") && random.nextBoolean()) {
            var withVolume = Stream.concat(allowed.stream(), Stream.of("volume=" + name));
            grant = new Grant(grant.role(), grant.stacks(), withVolume.toList());
        }
        return new ScopedClient.Call(grant, stack, action, prefix, name);
    }

    private static <T> T any(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
