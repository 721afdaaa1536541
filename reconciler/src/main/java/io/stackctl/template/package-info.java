/**
 * An implementation of Go's text templates, used for {@code --format} and for templates in configs, secrets and
 * services. The entry point is {@link io.stackctl.template.GoTemplate}. {@link io.stackctl.template.Value} is the data
 * model for template, JSON and YAML output. The package is in this module because both the CLI and the daemon need it,
 * and neither may depend on the other.
 */
@NullMarked
package io.stackctl.template;

import org.jspecify.annotations.NullMarked;
