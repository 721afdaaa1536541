package io.stackctl.template;

import java.util.List;

/** A node of a template's syntax tree. */
sealed interface Node {
    record Text(String text) implements Node {}

    record Action(Pipeline pipeline) implements Node {}

    /**
     * An {@code if} or {@code with}. Its {@code else if} branches are a list, so that a long chain needs no recursion.
     *
     * @param setsDot whether the condition's value becomes the dot, as in {@code with}
     */
    record Conditional(boolean setsDot, List<Branch> branches, List<Node> otherwise) implements Node {}

    record Branch(Pipeline condition, List<Node> body) {}

    record Range(Pipeline over, List<Node> body, List<Node> otherwise) implements Node {}

    record Break() implements Node {}

    record Continue() implements Node {}

    /**
     * A sequence of commands, each of which gets the previous command's value as its last argument.
     *
     * @param line the line on which it starts, counted from 1
     * @param variables the variables that receive the value; two only in a range, for index and element
     * @param declares whether the variables are declared here
     */
    record Pipeline(int line, List<String> variables, boolean declares, List<Command> commands) {}

    /** A function or method call with its arguments, or a single operand. */
    record Command(List<Operand> operands) {}

    /** An expression that yields a value. */
    sealed interface Operand {
        record Literal(Value value) implements Operand {}

        record Function(String name) implements Operand {}

        /** {@code .A.B}. Without names, it is the dot itself. */
        record Dot(List<String> names) implements Operand {}

        /** {@code $x.A}. The empty name is {@code $}, the template's input. */
        record Variable(String name, List<String> names) implements Operand {}

        /** {@code (pipeline).A}. */
        record Group(Pipeline pipeline, List<String> names) implements Operand {}
    }
}
