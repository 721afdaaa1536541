package io.stackctl.node.engineapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiPathTest {
    @ParameterizedTest
    @CsvSource({"f, false", "F, false", "False, false", "0, false", "'', false", "t, true", "1, true", "true, true"})
    void aGoFlagMayBeAbbreviated(String value, boolean expected) {
        var path = ApiPath.of("/services/web?insertDefaults=" + value).orElseThrow();

        assertThat(path.goFlag("insertDefaults")).isEqualTo(expected);
    }
}
