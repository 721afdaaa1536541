package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageConfigTest {
    private static ImageConfig parse(String json) throws DecodeException {
        return ImageConfig.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theIdIsTheConfigDigestAndIgnoresTheOrderOfPlatforms() throws DecodeException {
        var amd = parse("{'os':'linux','architecture':'amd64'}");
        var arm = parse("{'os':'linux','architecture':'arm64'}");

        assertThat(ImageConfig.imageId(List.of(amd))).isEqualTo(amd.digest());
        assertThat(ImageConfig.imageId(List.of(amd, arm)))
                .isEqualTo(ImageConfig.imageId(List.of(arm, amd)))
                .isNotIn(amd.digest(), arm.digest());
        assertThatThrownBy(() -> ImageConfig.imageId(List.of(amd, amd))).hasMessageContaining("different platforms");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{'os':{},'architecture':'amd64'}",
                "{'os':'linux','architecture':'amd64','rootfs':{'diff_ids':['sha256:../x']}}"
            })
    void anInvalidConfigIsRefused(String json) {
        assertThatThrownBy(() -> parse(json)).isInstanceOf(DecodeException.class);
    }
}
