package io.stackctl.template;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the field references that every execution of a template evaluates. Executing it on sample data instead would
 * reject templates that fail only for the sample, such as a slice of a short hostname.
 */
final class RequiredFields {
    private RequiredFields() {}

    /** Returns one pipeline for each reference, which only evaluates it. */
    static List<Node.Pipeline> of(List<Node> nodes) {
        return nodes.stream().flatMap(RequiredFields::inNode).toList();
    }

    private static Stream<Node.Pipeline> inNode(Node node) {
        return switch (node) {
            case Node.Action action -> inPipeline(action.pipeline());
            case Node.Conditional conditional ->
                inPipeline(conditional.branches().getFirst().condition());
            case Node.Range range -> inPipeline(range.over());
            case Node.Text _, Node.Break _, Node.Continue _ -> Stream.empty();
        };
    }

    private static Stream<Node.Pipeline> inPipeline(Node.Pipeline pipeline) {
        return pipeline.commands().stream()
                .flatMap(RequiredFields::evaluatedOperands)
                .flatMap(operand -> inOperand(operand, pipeline.line()));
    }

    private static Stream<Node.Operand> evaluatedOperands(Node.Command command) {
        boolean shortCircuits = command.operands().getFirst() instanceof Node.Operand.Function(var name)
                && (name.equals("and") || name.equals("or"));
        return shortCircuits ? command.operands().stream().limit(2) : command.operands().stream();
    }

    private static Stream<Node.Pipeline> inOperand(Node.Operand operand, int line) {
        return switch (operand) {
            // The value is assigned to a variable, so that it produces no output.
            case Node.Operand.Dot _ ->
                Stream.of(new Node.Pipeline(line, List.of("_"), true, List.of(new Node.Command(List.of(operand)))));
            case Node.Operand.Group group -> inPipeline(group.pipeline());
            case Node.Operand.Literal _, Node.Operand.Function _, Node.Operand.Variable _ -> Stream.empty();
        };
    }
}
