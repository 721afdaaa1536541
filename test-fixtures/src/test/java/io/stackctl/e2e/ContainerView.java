package io.stackctl.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Everything that {@code docker inspect} and a shell in the container show, without the values that differ in every run. */
final class ContainerView {
    private static final String INSIDE = """
            env | sed 's/^/env./'
            echo "id=$(id) $(umask) $(pwd)"
            grep -E '^(Cap|Seccomp|NoNewPrivs)' /proc/1/status | sed 's/:./=/; s/^/status./'
            echo "limits=$(xargs </proc/1/limits)"
            echo "somaxconn=$(cat /proc/sys/net/core/somaxconn)"
            echo "hosts=$(xargs </etc/hosts)"
            echo "resolver=$(grep -v '^#' /etc/resolv.conf | xargs)"
            echo "interfaces=$(ls /sys/class/net | xargs)"
            echo "own name=$(httpd -p app:8080 2>&1 && killall httpd && echo listens)"
            awk '{ print "mount." $2 "=" substr($4, 1, 2) }' /proc/mounts
            for path in /state /data /theme /theme/style.css /private.conf /script /run/secrets/token /etc/resolv.conf; do
              [ -e $path ] || continue
              echo "owner.$path=$(stat -c '%u:%g %a' $path)"
              echo "access.$path=$(for mode in r w x; do [ -$mode $path ] && printf $mode; done)"
            done
            """;

    private ContainerView() {}

    static SortedMap<String, String> of(ProjectRunner runner, Path project, String container) throws IOException {
        var facts = new TreeMap<String, String>();
        flatten(
                "inspect",
                JsonMapper.shared()
                        .readTree(runner.output(project, "api inspect " + container))
                        .get(0),
                facts);
        Files.writeString(project.resolve("inside"), INSIDE);
        for (String user : List.of("0", "1000")) {
            runner.output(project, "api exec -i -u " + user + " " + container + " sh <inside")
                    .lines()
                    .map(line -> line.split("=", 2))
                    .forEach(pair -> facts.put("user " + user + "." + pair[0], pair[1]));
        }
        facts.replaceAll((_, value) -> value.replace(
                        runner.lab().hosts().getFirst().directory().toString(), "HOST")
                .replaceAll("\\b([0-9a-f]{64}|[0-9a-z]{25}|[0-9a-f]{12})\\b", "ID")
                .replaceAll("20\\d\\d-\\S+Z", "TIME"));
        facts.keySet().removeIf(key -> key.matches("inspect.(ExecIDs|State.Pid|State.Health.Log.*)"));
        return facts;
    }

    /** Empty and absent values mean the same to the engine. */
    private static void flatten(String path, JsonNode node, Map<String, String> facts) {
        if (node.isObject()) {
            node.properties().forEach(entry -> flatten(path + "." + entry.getKey(), entry.getValue(), facts));
        } else if (node.isArray() && node.path(0).isObject()) {
            node.forEach(item -> flatten(
                    path + "."
                            + item.path("Destination")
                                    .asString(item.path("Target")
                                            .asString(item.path("Name").asString(""))),
                    item,
                    facts));
        } else if (node.isArray()
                ? !node.isEmpty()
                : !node.isNull() && !node.asString().isEmpty()) {
            facts.put(path, node.isArray() ? node.toString() : node.asString());
        }
    }
}
