package io.stackctl.compose;

import io.stackctl.yaml.Yaml;
import java.util.Optional;

/**
 * Normalizes a value to the canonical form that later phases expect and {@code config} prints. An empty result means
 * that the value is omitted, as {@code false}, {@code ""} and {@code []} are.
 */
@FunctionalInterface
interface ValueNormalizer {
    Optional<Yaml> apply(Yaml value, Context context);
}
