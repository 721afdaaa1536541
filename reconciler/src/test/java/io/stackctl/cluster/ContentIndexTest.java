package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContentIndexTest {
    private static Change config(String id, String name, int bytes) {
        return new Change.PutConfig(new StoredConfig(
                new ConfigId(id),
                Optional.empty(),
                name,
                new ContentVersion("1"),
                Immutable.emptyMap(),
                Bytes.of(new byte[bytes]),
                Instant.EPOCH));
    }

    private static List<String> ids(ClusterState state, String name) {
        return ContentIndex.configs(state, name)
                .map(config -> config.id().value())
                .toList();
    }

    @Test
    void theIndexFollowsAdditionsReplacementsAndRemovals() {
        var first = ClusterState.EMPTY.with(List.of(config("2", "a", 10), config("1", "a", 20), config("3", "b", 40)));
        var second = first.with(List.of(
                config("2", "b", 5),
                new Change.RemoveConfig(new ConfigId("3")),
                new Change.RemoveConfig(new ConfigId("unknown"))));

        assertThat(ids(first, "a")).containsExactly("1", "2");
        assertThat(ContentIndex.bytes(first)).isEqualTo(70);
        assertThat(ids(second, "a")).containsExactly("1");
        assertThat(ids(second, "b")).containsExactly("2");
        assertThat(ContentIndex.bytes(second)).isEqualTo(25);
    }

    @Test
    void anEmptiedTableKeepsItsIndexAndEqualsANewOne() {
        var emptied =
                ClusterState.EMPTY.with(List.of(config("1", "a", 20), new Change.RemoveConfig(new ConfigId("1"))));

        assertThat(emptied).isEqualTo(ClusterState.EMPTY);
        assertThat(ContentIndex.bytes(emptied)).isZero();
        assertThat(ids(emptied.with(config("2", "a", 1)), "a")).containsExactly("2");
    }
}
