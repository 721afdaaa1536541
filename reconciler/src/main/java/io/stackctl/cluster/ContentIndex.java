package io.stackctl.cluster;

import java.util.List;
import java.util.stream.Stream;

/** Queries over a state's secrets and configs whose cost does not grow with their number. */
public final class ContentIndex {
    static final TableIndex.Definition<StoredSecret> SECRETS = new TableIndex.Definition<>(
            secret -> List.of(secret.name()), secret -> secret.sealed().size());
    static final TableIndex.Definition<StoredConfig> CONFIGS = new TableIndex.Definition<>(
            config -> List.of(config.name()), config -> config.content().size());

    private ContentIndex() {}

    /** All versions of the secret with this name, in ID order. */
    public static Stream<StoredSecret> secrets(ClusterState state, String name) {
        return state.secrets().index().named(name).values();
    }

    /** All versions of the config with this name, in ID order. */
    public static Stream<StoredConfig> configs(ClusterState state, String name) {
        return state.configs().index().named(name).values();
    }

    /** The stored size of all secrets and configs, in bytes. */
    public static long bytes(ClusterState state) {
        return state.secrets().index().totalSize() + state.configs().index().totalSize();
    }
}
