package io.stackctl.wire.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.HangLimits;
import io.stackctl.spec.NewService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Replays the fuzzer's seeds and findings, and inputs that are too large for it to find. */
@ExtendWith(HangLimits.class)
class SpecFuzzTest {
    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsReadOrRejected(Path input) throws IOException {
        SpecFuzz.fuzzerTestOneInput(Files.readAllBytes(input));
    }

    static List<Path> inputs() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/fuzz/spec"))) {
            return files.sorted().toList();
        }
    }

    @Test
    void aDeeplyNestedFieldFitsTheStackOfTheDaemon() throws Exception {
        var json = JsonMapper.shared().readTree("{\"Deep\":" + "[".repeat(495) + "1" + "]".repeat(495) + "}");
        var warnings = new FutureTask<>(new RequestObject("ServiceSpec", json)::warnings);
        Thread.ofPlatform().stackSize(256 << 10).start(warnings);
        assertThat(warnings.get()).containsExactly("ServiceSpec.Deep is not supported and was ignored");
    }

    @Test
    void aLongDigestDoesNotOverflowTheStack() {
        var json = JsonMapper.shared().createObjectNode();
        json.putObject("TaskTemplate").putObject("ContainerSpec").put("Image", "a@a" + "-a".repeat(100_000));
        assertThatThrownBy(() -> SpecFuzz.read(json, NewService.of("web", "none")))
                .isInstanceOf(SpecException.class);
    }

    @Test
    void aLongHostAddressIsNotCopiedForEveryName() {
        var json = JsonMapper.shared().createObjectNode();
        json.putObject("TaskTemplate")
                .putObject("ContainerSpec")
                .put("Image", "a")
                .putArray("Hosts")
                .add("1".repeat(2000) + " a".repeat(2000));
        assertThatThrownBy(() -> SpecFuzz.read(json, NewService.of("web", "none")))
                .isInstanceOf(SpecException.class)
                .hasMessageContaining("Hosts");
    }
}
