package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuildTest {
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";

    @Test
    void aCommitIsShownByItsFirstLettersAndWithWhatWasChanged() {
        assertThat(new Build("1.2.0", COMMIT)).hasToString("1.2.0 (commit 0123456789ab)");
        assertThat(new Build("1.2.0", COMMIT + "-dirty")).hasToString("1.2.0 (commit 0123456789ab-dirty)");
        assertThat(new Build("1.2.0", "")).hasToString("1.2.0");
    }

    @Test
    void buildsAgreeUnlessTheyAreKnownToDiffer() {
        var build = new Build("1.2.0", COMMIT);
        assertThat(build.matches(new Build("1.2.0", COMMIT))).isTrue();
        assertThat(build.matches(new Build("1.2.0", ""))).isTrue();
        assertThat(build.matches(new Build("1.2.0", COMMIT + "-dirty"))).isFalse();
        assertThat(build.matches(new Build("1.2.1", COMMIT))).isFalse();
    }
}
