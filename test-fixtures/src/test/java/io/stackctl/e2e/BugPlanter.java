package io.stackctl.e2e;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that plants bugs in an unmodified daemon. An armed method throws instead of returning a value whose text
 * contains a trigger. The daemon reads what is armed from a file, so a test can change that while the daemon runs.
 */
public final class BugPlanter implements ClassFileTransformer {
    /** In the message of every planted exception. It must never reach a client or a log. */
    static final String SECRET = "planted-password";

    private static volatile Path armed = Path.of("");

    /** The methods that can be armed. */
    enum Site {
        PLAN("node/control/request/StackRequests$Deploy", "plan", "Planned"),
        PREVIEW("node/control/request/StackRequests$Deploy", "preview", "Planned"),
        PLAN_CONTENT("node/control/request/ContentRequests$Create", "plan", "Planned"),
        STAGE("reconcile/TickDraft", "spec", "ServiceSpec"),
        WHOLE_TICK("reconcile/TickDraft", "state", "ClusterState"),
        ASSIGNMENT("view/Assignments", "of", "TaskAssignment"),
        SHARED_VIEW("view/Frontends", "inOrder", "List"),
        ENCODING("wire/DesiredNodeStateCodec", "task", "TaskAssignmentMessage"),
        OPEN_SECRET("node/control/request/ContentVault", "open", "byte[]"),
        EVENTS("event/ClusterEvents", "of", "List"),
        APPLY("cluster/ClusterState", "apply", "Applied");

        private final String type;
        private final String method;
        private final String result;

        Site(String type, String method, String result) {
            this.type = "io/stackctl/" + type;
            this.method = method;
            this.result = result;
        }

        private boolean is(MethodModel candidate) {
            return candidate.methodName().equalsString(method)
                    && candidate.methodTypeSymbol().returnType().displayName().endsWith(result);
        }
    }

    private BugPlanter() {}

    /** Writes the agent's jar into the directory, and returns the environment of a daemon that reads {@code armedFile}. */
    static Map<String, String> environment(Path directory, Path armedFile) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", BugPlanter.class.getName());
        var jar = Files.createTempFile(directory, "planter", ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (var type : List.of(BugPlanter.class, Site.class)) {
                var name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (var in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
                    in.transferTo(out);
                }
            }
        }
        Files.writeString(armedFile, "");
        // Classes from the AOT cache would bypass the agent.
        return Map.of(
                "STACKD_JAVA_OPTIONS",
                System.getenv().getOrDefault("STACKD_JAVA_OPTIONS", "") + " -XX:AOTMode=off -javaagent:" + jar + "="
                        + armedFile);
    }

    /** Replaces what is armed. */
    static void arm(Path armedFile, Map<Site, String> triggers) throws IOException {
        var next = armedFile.resolveSibling(armedFile.getFileName() + ".next");
        Files.write(
                next,
                triggers.entrySet().stream()
                        .map(bug -> bug.getKey() + " " + bug.getValue())
                        .toList());
        Files.move(next, armedFile, StandardCopyOption.ATOMIC_MOVE);
    }

    public static void premain(String armedFile, Instrumentation instrumentation) {
        armed = Path.of(armedFile);
        instrumentation.addTransformer(new BugPlanter());
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !name.startsWith("io/stackctl/") || name.startsWith("io/stackctl/e2e/")) {
            return null;
        }
        byte[] planted = null;
        for (var site : Site.values()) {
            if (site.type.equals(name)) {
                planted = plant(site, planted == null ? bytes : planted);
            }
        }
        return planted;
    }

    private static byte[] plant(Site site, byte[] bytes) {
        var check = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_String);
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(bytes),
                        ClassTransform.transformingMethodBodies(site::is, (code, element) -> {
                            if (element instanceof ReturnInstruction exit && exit.opcode() == Opcode.ARETURN) {
                                code.dup()
                                        .ldc(site.name())
                                        .invokestatic(ClassDesc.of(BugPlanter.class.getName()), "check", check);
                            }
                            code.with(element);
                        }));
    }

    /** Called by the planted code with the value that it is about to return. */
    public static void check(Object result, String site) throws IOException {
        if (site.equals(Site.ENCODING.name())
                && !Thread.currentThread().getName().startsWith("session-")) {
            // The node's agent uses the same encoder for its local state, and only the manager's bugs are contained.
            return;
        }
        // A stream, because an interrupt of the daemon's thread would make a channel throw.
        try (var in = new FileInputStream(armed.toFile())) {
            for (var line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith(site + " ") && text(result).contains(line.substring(site.length() + 1))) {
                    throw new IllegalStateException(SECRET);
                }
            }
        }
    }

    private static String text(Object result) {
        return result instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : result.toString();
    }
}
