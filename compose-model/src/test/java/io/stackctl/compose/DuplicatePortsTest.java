package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DuplicatePortsTest {
    private static List<Diagnostic> errors(String ports) {
        var files = MemoryFiles.of(Map.of("compose.yml", "services: {web: {image: nginx, ports: [" + ports + "]}}"));
        return ComposeLoader.load(List.of("compose.yml"), Environment.of(Map.of()), files, ComposeDialect.PROJECT)
                .diagnostics()
                .errors();
    }

    @Test
    void onePortOnTwoAddressesNamesTheLimitAndRemediesThatWork() {
        assertThat(errors("'127.0.0.1:8080:80', '10.0.0.5:8080:80'"))
                .singleElement()
                .asString()
                .contains("on one address or on all", "a different published port");
        assertThat(errors("'127.0.0.1:8081:80', '10.0.0.5:8080:80'")).isEmpty();
        assertThat(errors("'8080:80'")).isEmpty();
    }
}
