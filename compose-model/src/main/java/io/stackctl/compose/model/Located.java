package io.stackctl.compose.model;

import io.stackctl.yaml.Span;

/** A value and its source position. */
public record Located<T>(T value, Span span) {}
