package io.stackctl.cli;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Reads the strings of Java sources, with concatenations joined. Help texts in annotations are left out. */
final class SourceMessages extends TreeScanner<Boolean, Boolean> {
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, String> samples;
    private String file = "";

    record Message(String file, String text) {}

    private SourceMessages(Map<String, String> samples) {
        this.samples = samples;
    }

    /** {@code samples} has values by {@code File.java:expression}. Any other expression becomes 1. */
    static List<Message> in(List<Path> sources, Map<String, String> samples) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var scanner = new SourceMessages(samples);
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (var unit : task.parse()) {
                scanner.file = new File(unit.getSourceFile().getName()).getName();
                scanner.scan(unit, false);
            }
        }
        return scanner.messages;
    }

    @Override
    public Boolean visitAnnotation(AnnotationTree annotation, Boolean unused) {
        return false;
    }

    @Override
    public Boolean visitLiteral(LiteralTree literal, Boolean unused) {
        return add(literal);
    }

    @Override
    public Boolean visitBinary(BinaryTree binary, Boolean unused) {
        return binary.getKind() == Tree.Kind.PLUS ? add(binary) : super.visitBinary(binary, unused);
    }

    /** A problem's remedy has its command as separate arguments, after an introduction. */
    @Override
    public Boolean visitMethodInvocation(MethodInvocationTree call, Boolean unused) {
        if (call.getMethodSelect() instanceof MemberSelectTree method && buildsRemedy(method)) {
            List<String> lines = List.of("stackctl");
            for (Tree argument :
                    call.getArguments().subList(1, call.getArguments().size())) {
                lines = join(lines, " ", texts(argument));
            }
            lines.forEach(line -> messages.add(new Message(file, line)));
        }
        return super.visitMethodInvocation(call, unused);
    }

    private boolean buildsRemedy(MemberSelectTree method) {
        boolean first = method.getIdentifier().contentEquals("run")
                && method.getExpression().toString().equals("Remedy");
        return !file.equals("Remedy.java") && (first || method.getIdentifier().contentEquals("thenRun"));
    }

    private static List<String> join(List<String> starts, String separator, List<String> ends) {
        return starts.stream()
                .flatMap(start -> ends.stream().map(end -> start + separator + end))
                .toList();
    }

    private Boolean add(Tree expression) {
        return messages.addAll(
                texts(expression).stream().map(text -> new Message(file, text)).toList());
    }

    /** Returns a text for each combination of the expression's conditions. */
    private List<String> texts(Tree expression) {
        return switch (expression) {
            case LiteralTree literal -> List.of(String.valueOf(literal.getValue()));
            case ParenthesizedTree inner -> texts(inner.getExpression());
            case ConditionalExpressionTree choice ->
                Stream.concat(texts(choice.getTrueExpression()).stream(), texts(choice.getFalseExpression()).stream())
                        .toList();
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS -> join(texts(sum.getLeftOperand()), "", texts(sum.getRightOperand()));
            default -> {
                scan(expression, false);
                yield List.of(samples.getOrDefault(file + ":" + expression, "1"));
            }
        };
    }
}
