package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.Requests;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A stack of the old swarm, converted for this cluster. The collections contain only the secrets, configs and networks
 * that the cluster does not have yet.
 *
 * @param configs the configs to copy, by name
 * @param secrets the old swarm's IDs of the secrets to copy, by name; their contents have not been read yet
 * @param sharedSecretsAndConfigs the names of the entries in {@code secrets} and {@code configs} that do not belong to the stack
 * @param sharedNetworks the networks that the stack uses but does not own
 * @param conflicts resources that the old and the new stack cannot use at the same time, such as a port
 * @param notes messages for the user, one line each
 */
record ImportedStack(
        StackSpec spec,
        SortedMap<String, Requests.Content> configs,
        SortedMap<String, String> secrets,
        SortedSet<String> sharedSecretsAndConfigs,
        List<NetworkSpec> sharedNetworks,
        List<String> conflicts,
        List<String> notes) {
    /** Omits the contents of configs, which do not belong in logs. */
    @Override
    public String toString() {
        return "ImportedStack[" + spec.name() + "]";
    }
}
