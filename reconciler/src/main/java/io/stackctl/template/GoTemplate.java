package io.stackctl.template;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A template in the syntax of Go's {@code text/template}, with the functions that Docker adds. */
public final class GoTemplate {
    /** The additional functions available to the templates of configs and secrets. */
    private static final List<String> FILE_FUNCTIONS = List.of("config", "env", "join", "secret");

    private final List<Node> nodes;
    private final FunctionTable functions;

    private GoTemplate(String text, FunctionTable functions) {
        this.nodes = Parser.parse(text, functions);
        this.functions = functions;
    }

    /**
     * Parses a {@code --format} template.
     *
     * @throws TemplateException if the text is not a valid template
     */
    public static GoTemplate parse(String text) {
        return new GoTemplate(text, name -> Optional.ofNullable(Functions.ROW_FUNCTIONS.get(name)));
    }

    /**
     * Parses a template that can call Go's built-in functions and the given functions.
     *
     * @throws TemplateException if the text is not a valid template
     */
    public static GoTemplate parse(String text, Map<String, TemplateFunction> extraFunctions) {
        return new GoTemplate(
                text, name -> Optional.ofNullable(extraFunctions.getOrDefault(name, Functions.BUILTINS.get(name))));
    }

    /**
     * Returns the parse error if the text is not a valid config or secret template. Also reports a field that the
     * template always reads and {@code data} lacks. Map keys are not checked, because they depend on the service that
     * uses the file.
     */
    public static Optional<TemplateException> mistakeInFile(String text, Value data) {
        var functions = new LinkedHashMap<String, TemplateFunction>();
        FILE_FUNCTIONS.forEach(name -> functions.put(name, _ -> Value.nothing()));
        try {
            return parse(text, functions).missingField(data);
        } catch (TemplateException error) {
            return Optional.of(error);
        }
    }

    private Optional<TemplateException> missingField(Value data) {
        for (var field : RequiredFields.of(nodes)) {
            try {
                var _ = Evaluator.run(List.of(new Node.Action(field)), functions, data);
            } catch (TemplateException error) {
                return Optional.of(error.atLine(field.line()));
            }
        }
        return Optional.empty();
    }

    /**
     * Checks the fields and map keys that every execution reads, without calling any function.
     *
     * @throws TemplateException if {@code data} lacks one of them
     */
    public void requireFields(Value data) {
        for (var field : RequiredFields.of(nodes)) {
            var _ = Evaluator.runStrictly(List.of(new Node.Action(field)), functions, data, new ExecutionBudget(0));
        }
    }

    /**
     * Executes the template on {@code data}.
     *
     * @throws TemplateException if it references something that {@code data} does not have
     */
    public String apply(Value data) {
        return Evaluator.run(nodes, functions, data);
    }

    /** Executes the template on a table's headers, whose text the functions leave unchanged. */
    public String applyToHeaders(Value headers) {
        return Evaluator.run(nodes, name -> Optional.ofNullable(Functions.HEADER_FUNCTIONS.get(name)), headers);
    }

    /**
     * Executes an untrusted template on {@code data}. A missing key is also an error, and errors include the line
     * number.
     *
     * @param budget the maximum number of characters produced and steps taken
     * @throws TemplateException if it references something that does not exist, or exceeds the limit
     */
    public String applyStrictly(Value data, long budget) {
        return Evaluator.runStrictly(nodes, functions, data, new ExecutionBudget(budget));
    }
}
