import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes Maven's lists of libraries true of a tree, which has a Java of its own, rewritten jars, and none for other platforms.
 * Fails when a jar is in no list or has no licence.
 *
 * <p>{@code java -cp JACKSON packaging/Sbom.java TREE}, with the Java that the tree's was made of.
 */
final class Sbom {
    private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");
    private static final String RUNTIME = "java-runtime";

    private final Path tree;
    private final Set<Path> listed = new HashSet<>();

    private Sbom(Path tree) {
        this.tree = tree;
    }

    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        var sbom = new Sbom(Path.of(arguments[0]));
        for (var program : List.of("stackctl", "stackd")) {
            // A client's tree has no daemon.
            if (Files.exists(sbom.tree.resolve("jars/" + program + ".jar"))) {
                sbom.rewrite(program);
            }
        }
        sbom.requireAllListed();
    }

    private void rewrite(String program) throws IOException, NoSuchAlgorithmException {
        var json = new JsonMapper();
        var file = tree.resolve("share/sbom-" + program + ".json");
        var list = json.readTree(file);
        var absent = new HashSet<JsonNode>();
        var components = list.withArrayProperty("components");
        Licences.identify(components);
        for (var component : components) {
            var name = jarName(component);
            var jar = tree.resolve("jars/lib/" + name + ".jar");
            if (!Files.exists(jar)) {
                absent.add(component.get("bom-ref"));
                continue;
            }
            listed.add(jar);
            setDigest(component, jar);
            if (!component.get("group").asString().equals("io.stackctl")) {
                Licences.write(component, jar, tree.resolve("share/licences/" + name));
            }
            component.findValues("license").forEach(licence -> ((ObjectNode) licence).remove("text"));
        }
        components.removeIf(component -> absent.contains(component.get("bom-ref")));
        boolean hasRuntime = Files.isDirectory(tree.resolve("runtime"));
        if (hasRuntime) {
            describeRuntime(components.addObject());
        }

        var itself = list.at("/metadata/component");
        setDigest(itself, tree.resolve("jars/" + program + ".jar"));
        for (var user : list.withArrayProperty("dependencies").removeIf(one -> absent.contains(one.get("ref")))) {
            var used = user.withArrayProperty("dependsOn").removeIf(absent::contains);
            if (hasRuntime && user.get("ref").equals(itself.get("bom-ref"))) {
                used.add(RUNTIME);
            }
        }
        json.writerWithDefaultPrettyPrinter().writeValue(file, list);
    }

    private void requireAllListed() throws IOException {
        try (var jars = Files.list(tree.resolve("jars/lib"))) {
            var unknown = jars.filter(jar -> !listed.contains(jar)).toList();
            if (!unknown.isEmpty()) {
                throw new IOException("libraries missing from the SBOMs: " + unknown);
            }
        }
    }

    private static String jarName(JsonNode component) {
        var classifier = CLASSIFIER.matcher(component.get("purl").asString());
        return component.get("name").asString() + "-" + component.get("version").asString()
                + (classifier.find() ? "-" + classifier.group(1) : "");
    }

    private static void setDigest(JsonNode component, Path jar) throws IOException, NoSuchAlgorithmException {
        var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        var hash = component.withArrayProperty("hashes").removeAll().addObject();
        hash.put("alg", "SHA-256").put("content", HexFormat.of().formatHex(digest));
    }

    private static void describeRuntime(ObjectNode component) {
        var version = Runtime.version().toString();
        component
                .put("type", "platform")
                .put("bom-ref", RUNTIME)
                .put("publisher", System.getProperty("java.vendor"))
                .put("name", System.getProperty("java.runtime.name"))
                .put("version", version)
                .put("description", "The Java runtime in runtime/; its licenses are in runtime/legal/");
        if (System.getProperty("java.runtime.name").startsWith("OpenJDK")) {
            component.put("purl", "pkg:generic/openjdk@" + version.replace("+", "%2B"));
            component.putArray("licenses").addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
        }
    }
}
