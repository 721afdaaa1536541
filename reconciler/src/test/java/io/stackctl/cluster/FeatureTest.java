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
        assertThat(Feature.values()).noneMatch(feature -> feature.existsIn(feature.format() - 1));
        assertThat(Feature.values())
                .allMatch(feature -> feature.existsIn(feature.format()) && feature.existsIn(feature.format() + 1));
    }
}
