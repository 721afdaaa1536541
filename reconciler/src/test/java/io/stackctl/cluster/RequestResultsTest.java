package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestResultsTest {
    private static final Instant AT = Instant.ofEpochSecond(1_800_000_000);

    private static RequestResult at(long revision) {
        return new RequestResult(new Revision(revision), AT.plusSeconds(revision));
    }

    private static List<RequestId> ids(String... values) {
        return List.of(values).stream().map(RequestId::new).toList();
    }

    @Test
    void theOldestAreForgottenTogether() {
        var responses = RequestResults.NONE
                .with(ids("z"), at(1))
                .with(ids("b", "a"), at(2))
                .with(ids("m"), at(4));
        assertThat(responses.oldestFirst()).containsExactly(ids("z"), ids("b", "a"), ids("m"));
        var later = responses.after(new Revision(3));
        assertThat(later.keys()).containsExactlyElementsOf(ids("m"));
        assertThat(later.oldestFirst()).containsExactly(ids("m"));
        assertThat(later.after(new Revision(9))).isEqualTo(RequestResults.NONE);
        assertThat(responses.size()).isEqualTo(4);
    }

    @Test
    void aSecondResponseTakesThePlaceOfTheFirst() {
        var responses = RequestResults.NONE.with(ids("a", "b"), at(1)).with(ids("a"), at(2));
        assertThat(responses.get(new RequestId("a"))).contains(at(2));
        assertThat(responses.after(new Revision(1)).keys()).containsExactlyElementsOf(ids("a"));
        assertThat(responses.with(ids("c", "c", "b"), at(3)).oldestFirst()).containsExactly(ids("a"), ids("c", "b"));
    }

    @Test
    void theOrderInWhichTheyCameDoesNotMatter() {
        var whole = RequestResults.NONE.with(ids("a", "b"), at(1)).with(ids("c"), at(2));
        var parts =
                RequestResults.NONE.with(ids("c"), at(2)).with(ids("b"), at(1)).with(ids("a"), at(1));
        assertThat(parts).isEqualTo(whole).hasSameHashCodeAs(whole);
        assertThat(parts.after(new Revision(1))).isEqualTo(whole.after(new Revision(1)));
    }
}
