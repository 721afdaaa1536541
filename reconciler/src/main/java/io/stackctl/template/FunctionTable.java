package io.stackctl.template;

import java.util.Optional;

/** Finds the functions that a template calls. Most templates call none, and the CLI starts faster if it loads none. */
@FunctionalInterface
interface FunctionTable {
    Optional<TemplateFunction> find(String name);
}
