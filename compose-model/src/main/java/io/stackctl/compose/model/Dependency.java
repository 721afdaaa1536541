package io.stackctl.compose.model;

import io.stackctl.spec.ServiceSpec.Dependencies.Condition;

/**
 * A service that must be ready before the dependent service first starts.
 *
 * @param required whether the file is expected to define the service
 */
public record Dependency(Located<String> service, Condition condition, boolean required) {}
