package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FeatureTest {
    /** Every supported peer has such a feature, so its checks and fallbacks would be dead code. */
    @Test
    void noFeatureIsAtOrBelowTheMinimumFormat() {
        assertThat(Feature.values()).noneMatch(feature -> feature.format() <= Feature.MINIMUM_FORMAT);
    }

    @Test
    void aFeatureExistsFromItsFormatOnward() {
        assertThat(Feature.values()).noneMatch(feature -> feature.existsIn(0));
        assertThat(Feature.HAZARDS.existsIn(13)).isFalse();
        assertThat(Feature.HAZARDS.existsIn(14)).isTrue();
        assertThat(Feature.HAZARDS.existsIn(15)).isTrue();
    }
}
