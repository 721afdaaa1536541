package io.stackctl.template;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the field references that every execution of a template evaluates. Executing it on sample data instead would
 * reject templates that fail only for the sample, such as a slice of a short hostname.
 */
final class RequiredFields {
    private RequiredFields() {}

    /** Returns one pipeline for each reference, which only evaluates it. */
    static List<Node.Pipeline> of(List<Node> nodes) {
        var references = new ArrayList<Node.Pipeline>();
        for (var node : nodes) {
            switch (node) {
                case Node.Action action -> collect(action.pipeline(), references);
                case Node.Conditional conditional ->
                    collect(conditional.branches().getFirst().condition(), references);
                case Node.Range range -> collect(range.over(), references);
                case Node.Text _, Node.Break _, Node.Continue _ -> {}
            }
        }
        return references;
    }

    /** Uses loops, because streams would take two dozen stack frames for each level of parentheses. */
    private static void collect(Node.Pipeline pipeline, List<Node.Pipeline> references) {
        for (var command : pipeline.commands()) {
            for (var operand : evaluatedOperands(command)) {
                switch (operand) {
                    case Node.Operand.Dot _ -> references.add(withoutOutput(operand, pipeline.line()));
                    case Node.Operand.Group group -> collect(group.pipeline(), references);
                    case Node.Operand.Literal _, Node.Operand.Function _, Node.Operand.Variable _ -> {}
                }
            }
        }
    }

    private static List<Node.Operand> evaluatedOperands(Node.Command command) {
        var operands = command.operands();
        boolean shortCircuits = operands.getFirst() instanceof Node.Operand.Function(var name)
                && (name.equals("and") || name.equals("or"));
        return shortCircuits ? operands.subList(0, Math.min(2, operands.size())) : operands;
    }

    /** Assigns the value to a variable. */
    private static Node.Pipeline withoutOutput(Node.Operand operand, int line) {
        return new Node.Pipeline(line, List.of("_"), true, List.of(new Node.Command(List.of(operand))));
    }
}
