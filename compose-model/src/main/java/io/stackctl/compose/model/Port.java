package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.time.Duration;
import java.util.Optional;

/**
 * One published port.
 *
 * @param parkTimeout how long connections are held while no task is serving
 * @param proxyProtocol the PROXY protocol version used to pass the client address to tasks
 */
public record Port(
        Span span,
        Optional<Long> target,
        Optional<Long> published,
        Optional<Located<String>> protocol,
        Optional<Located<String>> mode,
        Optional<String> hostAddress,
        Optional<Located<Duration>> parkTimeout,
        Optional<Located<String>> proxyProtocol) {}
