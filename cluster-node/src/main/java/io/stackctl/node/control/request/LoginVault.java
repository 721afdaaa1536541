package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.plan.LoginPlans;
import java.nio.charset.StandardCharsets;

/** Encrypts registry credentials in the same way as secrets, each bound to one service and one registry. */
public final class LoginVault {
    private final ContentVault vault;

    private LoginVault(ContentVault vault) {
        this.vault = vault;
    }

    public static LoginVault of(ClusterState state) {
        return new LoginVault(new ContentVault(state.settings()
                .contentKey()
                .orElseThrow(() -> new IllegalStateException("a cluster with services must have a content key"))));
    }

    /**
     * Encrypts credentials.
     *
     * @param service the service name, which stays the same when a rollback recreates the service
     */
    public SealedLogin seal(String service, String registry, RegistryLogin login) {
        var name = name(service, registry);
        var bytes = login.encoded().getBytes(StandardCharsets.UTF_8);
        return new SealedLogin(vault.secretVersion(name, bytes), vault.seal(name, bytes));
    }

    public RegistryLogin open(String service, String registry, SealedLogin login) {
        return new RegistryLogin(
                new String(vault.open(name(service, registry), login.sealed()), StandardCharsets.UTF_8));
    }

    /**
     * Decrypts credentials. Also accepts a pre-deploy job's credentials that an older daemon (commit b0a0f09) encrypted
     * under the name of the service that the job was derived from.
     */
    public RegistryLogin open(ClusterState state, String service, String registry, SealedLogin login) {
        try {
            return open(service, registry, login);
        } catch (IllegalStateException failure) {
            var formerNames = state.services()
                    .values()
                    .filter(job -> job.name().equals(service))
                    .flatMap(job -> LoginPlans.formerNames(state, job).stream())
                    .toList();
            for (var former : formerNames) {
                try {
                    return open(former, registry, login);
                } catch (IllegalStateException formerNameFailure) {
                    failure.addSuppressed(formerNameFailure);
                }
            }
            throw failure;
        }
    }

    /**
     * Returns the name to encrypt the credentials under. It contains slashes, so it cannot collide with a secret name.
     */
    private static String name(String service, String registry) {
        return "login/" + service + "/" + registry;
    }
}
