package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DeploySource;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.SourceRepository;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Finds out where a deploy comes from, for managers that understand it. */
final class DeploySources {
    private DeploySources() {}

    /**
     * @param directory the absolute directory of the first compose file
     * @param projectFormat for a project, the format of the oldest manager
     */
    static DeploySource find(SharedConnection connection, String stack, Path directory, OptionalInt projectFormat)
            throws CommandException, ClusterException, InterruptedException {
        Checkout checkout = Checkout.NONE;
        Optional<GitClone> clone = GitClone.containing(directory);
        if (clone.isPresent()) {
            var client = connection.client();
            int format = projectFormat.isPresent() ? projectFormat.getAsInt() : StackInput.lowestManagerFormat(client);
            if (Feature.HAZARDS.existsIn(format)) {
                checkout = checkout(clone.get(), client, stack);
            }
        }
        return Feature.HAZARDS.existsIn(projectFormat.orElse(0))
                ? new DeploySource(checkout, hostName(), directory.toString())
                : new DeploySource(checkout, "", "");
    }

    private static Checkout checkout(GitClone clone, ClusterClient client, String stack)
            throws ClusterException, InterruptedException {
        List<String> known = client.stack(stack).stream()
                .flatMap(DeploySources::deployedCommits)
                .distinct()
                .filter(clone::hasCommit)
                .toList();
        return new Checkout(clone.remotes(), known);
    }

    private static Stream<String> deployedCommits(Stack stack) {
        return Stream.concat(
                        stack.repositories().stream().map(SourceRepository::commit),
                        stack.current().stream().map(StackRevision::gitRevision))
                .flatMap(Optional::stream);
    }

    /** Empty on any system but Linux, where the client cannot be on a node. */
    private static String hostName() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).stream()
                    .findFirst()
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }
}
