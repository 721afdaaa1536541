package io.stackctl.template;

import io.stackctl.spec.Immutable;
import io.stackctl.template.Node.Command;
import io.stackctl.template.Node.Operand;
import io.stackctl.template.Node.Pipeline;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Executes a parsed template on one value. */
final class Evaluator {
    /** How the execution of a list of nodes ended. ON means normally, without {@code break} or {@code continue}. */
    private enum Flow {
        ON,
        BREAK,
        CONTINUE
    }

    private record Variable(String name, Value value) {}

    /** The functions that never convert a whole collection to text. */
    private static final List<String> NON_PRINTING = List.of("and", "or", "not", "len", "index", "slice", "eq", "ne");

    private final FunctionTable functions;
    private final StringBuilder out = new StringBuilder();
    private final List<Variable> variables = new ArrayList<>();

    private final boolean strict;
    private final ExecutionBudget budget;

    /** The line of the action being executed. */
    private int line = 1;

    private Evaluator(FunctionTable functions, Value data, boolean strict, ExecutionBudget budget) {
        this.functions = functions;
        this.strict = strict;
        this.budget = budget;
        variables.add(new Variable("", data));
    }

    static String run(List<Node> nodes, FunctionTable functions, Value data) {
        var evaluator = new Evaluator(functions, data, false, new ExecutionBudget(Long.MAX_VALUE));
        evaluator.walk(nodes, data);
        return evaluator.out.toString();
    }

    static String runStrictly(List<Node> nodes, FunctionTable functions, Value data, ExecutionBudget budget) {
        var evaluator = new Evaluator(functions, data, true, budget);
        try {
            evaluator.walk(nodes, data);
        } catch (TemplateException error) {
            throw error.atLine(evaluator.line);
        }
        return evaluator.out.toString();
    }

    private Flow walk(List<Node> nodes, Value dot) {
        int scope = variables.size();
        var flow = Flow.ON;
        for (Node node : nodes) {
            flow = walk(node, dot);
            if (flow != Flow.ON) {
                break;
            }
        }
        exitScope(scope);
        return flow;
    }

    private Flow walk(Node node, Value dot) {
        return switch (node) {
            case Node.Text(var text) -> {
                write(text);
                yield Flow.ON;
            }
            case Node.Action(var pipeline) -> {
                Value value = evaluate(pipeline, dot);
                if (pipeline.variables().isEmpty()) {
                    write(value.text());
                }
                yield Flow.ON;
            }
            case Node.Conditional conditional -> {
                int scope = variables.size();
                var flow = branch(conditional, dot);
                exitScope(scope);
                yield flow;
            }
            case Node.Range range -> {
                range(range, dot);
                yield Flow.ON;
            }
            case Node.Break _ -> Flow.BREAK;
            case Node.Continue _ -> Flow.CONTINUE;
        };
    }

    private Flow branch(Node.Conditional conditional, Value dot) {
        for (var branch : conditional.branches()) {
            Value value = evaluate(branch.condition(), dot);
            if (value.truth()) {
                return walk(branch.body(), conditional.setsDot() ? value : dot);
            }
        }
        return walk(conditional.otherwise(), dot);
    }

    private void write(String text) {
        budget.spend(1 + text.length());
        out.append(text);
    }

    private void range(Node.Range range, Value dot) {
        List<Variable> elements = elements(value(range.over(), dot));
        elements.forEach(element -> budget.step(1 + element.name().length()));
        if (elements.isEmpty()) {
            walk(range.otherwise(), dot);
            return;
        }
        List<String> names = range.over().variables();
        boolean keyed = names.size() == 2;
        for (int i = 0; i < elements.size(); i++) {
            budget.spend(1);
            int scope = variables.size();
            Variable element = elements.get(i);
            if (!names.isEmpty()) {
                variables.add(new Variable(names.getLast(), element.value()));
            }
            if (keyed) {
                Value key = element.name().isEmpty() ? Value.of(i) : Value.of(element.name());
                variables.add(new Variable(names.getFirst(), key));
            }
            var flow = walk(range.body(), element.value());
            exitScope(scope);
            if (flow == Flow.BREAK) {
                return;
            }
        }
    }

    /** The elements that a range iterates over. List elements have no name. */
    private static List<Variable> elements(Value collection) {
        return switch (collection.present()) {
            case Value.Items(var items) ->
                items.stream().map(item -> new Variable("", item)).toList();
            case Value.Dictionary(var entries) ->
                entries.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(entry -> new Variable(entry.getKey(), entry.getValue()))
                        .toList();
            case Value.Nothing _ -> List.of();
            case Value.Text _,
                    Value.IntegerValue _,
                    Value.Decimal _,
                    Value.Flag _,
                    Value.Struct _,
                    Value.Method _,
                    Value.Absent _ ->
                throw TemplateException.executing("range can't iterate over type " + collection.kind());
        };
    }

    private Value evaluate(Pipeline pipeline, Value dot) {
        Value value = value(pipeline, dot);
        for (String name : pipeline.variables()) {
            if (pipeline.declares()) {
                variables.add(new Variable(name, value));
            } else {
                variables.set(indexOfVariable(name), new Variable(name, value));
            }
        }
        return value;
    }

    private Value value(Pipeline pipeline, Value dot) {
        line = pipeline.line();
        Optional<Value> last = Optional.empty();
        for (Command command : pipeline.commands()) {
            last = Optional.of(evaluate(command, dot, last));
        }
        return last.orElse(Value.nothing());
    }

    private Value evaluate(Command command, Value dot, Optional<Value> piped) {
        List<Operand> operands = command.operands();
        if (operands.getFirst() instanceof Operand.Function(var name)) {
            return call(name, operands.subList(1, operands.size()), dot, piped);
        }
        Value first = evaluate(operands.getFirst(), dot);
        var arguments = new ArrayList<Value>();
        operands.subList(1, operands.size()).forEach(operand -> arguments.add(evaluate(operand, dot)));
        piped.ifPresent(arguments::add);
        if (first instanceof Value.Method(var method)) {
            if (Functions.singleArgument("method", arguments) instanceof Value.Text(var text)) {
                return method.apply(text);
            }
            throw TemplateException.executing("a method argument must be a string");
        }
        if (!arguments.isEmpty()) {
            throw TemplateException.executing("can't give argument to non-function of type " + first.kind());
        }
        return first;
    }

    private Value call(String name, List<Operand> operands, Value dot, Optional<Value> piped) {
        budget.step(1);
        if (operands.isEmpty() && piped.isEmpty()) {
            if (name.equals("print") || name.equals("println")) {
                return function(name).call(List.of());
            }
            throw TemplateException.executing("wrong number of args for " + name + ": want at least 1 got 0");
        }
        var arguments = new ArrayList<Value>();
        boolean shortCircuits = name.equals("and") || name.equals("or");
        for (Operand operand : operands) {
            Value value = evaluate(operand, dot);
            if (shortCircuits && value.truth() == name.equals("or")) {
                return value;
            }
            arguments.add(value);
        }
        piped.ifPresent(arguments::add);
        arguments.forEach(budget::spend);
        if (strict && !NON_PRINTING.contains(name)) {
            arguments.forEach(argument -> budget.step(argument.text().length()));
        }
        return budget.spend(function(name)
                .call(
                        name.equals("json")
                                ? arguments
                                : arguments.stream().map(Value::present).toList()));
    }

    /** The function always exists, because the parser accepts only known function names. */
    private TemplateFunction function(String name) {
        return functions.find(name).orElseThrow();
    }

    private Value evaluate(Operand operand, Value dot) {
        budget.step(1);
        return switch (operand) {
            case Operand.Literal(var value) -> value;
            case Operand.Function(var name) -> call(name, List.of(), dot, Optional.empty());
            case Operand.Dot(var names) -> resolvePath(dot, names);
            case Operand.Variable(var name, var names) ->
                resolvePath(variables.get(indexOfVariable(name)).value(), names);
            case Operand.Group(var pipeline, var names) -> resolvePath(value(pipeline, dot), names);
        };
    }

    private Value resolvePath(Value from, List<String> names) {
        Value current = from;
        for (String name : names) {
            budget.step(name.length());
            current = field(current, name);
        }
        return current;
    }

    private Value field(Value receiver, String name) {
        return switch (receiver.present()) {
            case Value.Struct(var fields, var shape) -> {
                Value value = fields.get(name);
                yield value == null ? omittedFieldValue(receiver, fields.keySet(), shape, name) : value;
            }
            case Value.Dictionary(var entries) -> {
                if (strict && !entries.containsKey(name)) {
                    throw TemplateException.executing("map has no entry for key \"" + name + "\"");
                }
                yield entries.getOrDefault(name, Value.nothing());
            }
            case Value.Absent(Shape.Struct shape) ->
                omittedFieldValue(receiver, Immutable.sorted(List.<String>of()), shape, name);
            case Value.Nothing _ -> Value.nothing();
            case Value.Text _,
                    Value.IntegerValue _,
                    Value.Decimal _,
                    Value.Flag _,
                    Value.Items _,
                    Value.Method _,
                    Value.Absent _ ->
                throw TemplateException.executing("can't evaluate field " + name + " in type " + receiver.kind());
        };
    }

    /** Returns the zero value if the object's type has the field, and fails otherwise. */
    private Value omittedFieldValue(Value receiver, Set<String> present, Shape.Struct shape, String name) {
        Shape field = shape.fields().get(name);
        if (field == null) {
            var known = new LinkedHashSet<>(shape.fields().keySet());
            known.addAll(present);
            throw TemplateException.executing("can't evaluate field " + name + "; available fields: "
                    + String.join(
                            ", ",
                            known.stream().map(fieldName -> "." + fieldName).toList()));
        }
        return field instanceof Shape.Alias(var other) ? field(receiver, other) : field.absent();
    }

    private int indexOfVariable(String name) {
        for (int i = variables.size() - 1; i >= 0; i--) {
            budget.step(1 + name.length());
            if (variables.get(i).name().equals(name)) {
                return i;
            }
        }
        throw TemplateException.executing("undefined variable \"$" + name + "\"");
    }

    private void exitScope(int scope) {
        while (variables.size() > scope) {
            variables.removeLast();
        }
    }
}
