/**
 * Parses YAML into an immutable tree in which every key and value has a source position. The entry point is {@link
 * io.stackctl.yaml.YamlReader}. The package depends on no other package of this module.
 */
@NullMarked
package io.stackctl.yaml;

import org.jspecify.annotations.NullMarked;
