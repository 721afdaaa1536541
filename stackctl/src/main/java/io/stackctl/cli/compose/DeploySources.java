package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DeploySource;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.SourceRepository;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.Checkout;
import io.stackctl.view.RememberedDeploys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out where a deploy comes from. */
final class DeploySources {
    private DeploySources() {}

    /** {@code directory} is the absolute directory of the first compose file. */
    static DeploySource find(
            SharedConnection connection,
            String stack,
            Optional<RememberedDeploys> remembered,
            Path directory,
            boolean isProject)
            throws CommandException, ClusterException, InterruptedException {
        Optional<GitClone> clone = GitClone.containing(directory);
        Checkout checkout =
                clone.isPresent() ? checkout(clone.get(), connection.client(), stack, remembered) : Checkout.NONE;
        return isProject
                ? new DeploySource(checkout, hostName(), directory.toString())
                : new DeploySource(checkout, "", "");
    }

    private static Checkout checkout(
            GitClone clone, ClusterClient client, String stack, Optional<RememberedDeploys> remembered)
            throws ClusterException, InterruptedException {
        List<String> known = Stream.concat(
                        client.stack(stack).stream().flatMap(DeploySources::deployedCommits),
                        remembered.stream().flatMap(record -> record.commits().stream()))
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
