import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes down under which terms a library comes. For {@code Sbom}. */
final class Licences {
    private static final Pattern CARRIED = Pattern.compile(
            "(META-INF/)?(licenses?/)?[^/]*(LICEN[SC]E|NOTICE|COPYING)[^/]*(?<!\\.class)", Pattern.CASE_INSENSITIVE);

    private Licences() {}

    /** RE2/J names the "Go License", which CycloneDX does not know to be BSD-3-Clause. */
    static void identify(JsonNode components) {
        var all = components.findValues("license");
        var standard = all.stream().filter(licence -> licence.path("id").asString("").equals("BSD-3-Clause")).findFirst();
        for (var licence : all) {
            if (licence.path("name").asString("").equals("Go License") && standard.isPresent()) {
                ((ObjectNode) licence).removeAll().setAll((ObjectNode) standard.get().deepCopy());
            }
        }
    }

    /** Most jars carry no text: CycloneDX has the standard one of each licence that their makers name. */
    static void write(JsonNode component, Path jar, Path folder) throws IOException {
        Files.createDirectories(folder);
        boolean hasText = copyCarried(jar, folder);
        var lines = new ArrayList<String>();
        for (var choice : component.path("licenses")) {
            var licence = choice.path("license");
            var name = licence.has("id") ? licence.get("id") : licence.path("name");
            lines.add("Licence: " + (choice.has("expression") ? choice.get("expression") : name).asString());
            if (licence.has("id") && licence.has("text")) {
                var text = Base64.getDecoder().decode(licence.at("/text/content").asString());
                Files.write(folder.resolve("standard-" + name.asString() + ".txt"), text);
                hasText = true;
            }
        }
        if (lines.isEmpty() || !hasText) {
            throw new IOException(jar.getFileName() + " has no license name or license text");
        }
        lines.addFirst("Library: " + component.get("purl").asString());
        if (component.has("publisher")) {
            lines.add("Publisher: " + component.get("publisher").asString());
        }
        for (var reference : component.path("externalReferences")) {
            if (reference.get("type").asString().equals("vcs")) {
                lines.add("Source: " + reference.get("url").asString());
            }
        }
        Files.write(folder.resolve("ABOUT"), lines);
    }

    /** Whether there was more than notices. */
    private static boolean copyCarried(Path path, Path folder) throws IOException {
        boolean hasText = false;
        try (var jar = new ZipFile(path.toFile())) {
            for (var entry : Collections.list(jar.entries())) {
                var carried = CARRIED.matcher(entry.getName());
                if (carried.matches()) {
                    var file = folder.resolve(Path.of(entry.getName()).getFileName());
                    Files.write(file, jar.getInputStream(entry).readAllBytes());
                    hasText |= !carried.group(3).equalsIgnoreCase("NOTICE");
                }
            }
        }
        return hasText;
    }
}
