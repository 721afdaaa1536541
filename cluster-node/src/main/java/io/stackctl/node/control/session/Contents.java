package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.view.AssignedFile;
import java.util.Optional;

/** Reads the secrets and configs that tasks reference, decrypting the secrets. */
public final class Contents {
    private final ClusterState state;

    Contents(ClusterState state) {
        this.state = state;
    }

    /** Returns empty if the secret or config is not stored. */
    Optional<byte[]> read(AssignedFile.ContentKey key) {
        return switch (key.kind()) {
            case SECRET ->
                state.secrets().get(new SecretId(key.id())).map(secret -> vault().open(secret.name(), secret.sealed()));
            case CONFIG ->
                state.configs()
                        .get(new ConfigId(key.id()))
                        .map(config -> config.content().toArray());
        };
    }

    private ContentVault vault() {
        return new ContentVault(state.settings()
                .contentKey()
                .orElseThrow(() -> new IllegalStateException("a cluster with secrets must have a content key")));
    }
}
