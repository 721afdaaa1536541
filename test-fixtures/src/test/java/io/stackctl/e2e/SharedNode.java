package io.stackctl.e2e;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One engine and one daemon for the tests of a class. Each test uses its own stacks, and kills neither program. */
final class SharedNode implements BeforeAllCallback {
    private @Nullable Both both;

    private record Both(TestEngine engine, Installation host) implements AutoCloseable {
        static Both start() {
            var engine = TestEngine.start(EngineOptions.withLiveRestore());
            try {
                return new Both(
                        engine,
                        Installation.founded(Files.createTempDirectory("shared"), engine.host())
                                .shared());
            } catch (IOException e) {
                engine.close();
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            host.close();
            engine.close();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        both = context.getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(Both.class, _ -> Both.start(), Both.class);
    }

    TestEngine engine() {
        return Objects.requireNonNull(both).engine();
    }

    Installation host() {
        return Objects.requireNonNull(both).host();
    }
}
