package io.stackctl.e2e;

import static io.stackctl.e2e.ApiTranscript.filters;
import static io.stackctl.e2e.ApiTranscript.json;
import static io.stackctl.e2e.ApiTranscript.spec;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Observes a few running services through lists, logs and their containers. */
record TaskScenarios(ApiTranscript api) {
    private static final String LISTS = """
            /services? {'name':['ta']}
            /services? {'name':['TA']}
            /services? {'name':['talk','job']}
            /services? {'label':['team']}
            /services? {'label':['team=b']}
            /services? {'label':['team=a','absent']}
            /services? {'mode':['global']}
            /services? {'mode':['replicated-job']}
            /services? {'mode':['other']}
            /services? {'other':['a']}
            /services? {'name':'talk'}
            /tasks? {'service':['talk']}
            /tasks? {'service':['absent']}
            /tasks? {'name':['talk.1']}
            /tasks? {'label':['team=a']}
            /tasks? {'node':['absent']}
            /tasks? {'desired-state':['running']}
            /tasks? {'desired-state':['other']}
            /nodes? {'role':['manager']}
            /nodes? {'role':['other']}
            /nodes? {'membership':['pending']}
            /nodes? {'node.label':['absent']}
            /secrets? {'name':['to']}
            /secrets? {'names':['to']}
            /configs? {'other':['a']}
            /networks? {'type':['builtin']}
            /networks? {'type':['other']}
            /containers/json? {'is-task':['true']}
            /containers/json? {'is-task':['false']}
            /containers/json?all=1& {'is-task':['true']}
            /containers/json?all=1& {'is-task':['false']}
            /containers/json?limit=1& {'is-task':['false']}
            /containers/json? {'is-task':['true'],'name':['talk']}
            /containers/json? {'is-task':['other']}
            /containers/json? {'is-task':['true'],'other':['a']}
            /containers/json? {'label':['com.docker.swarm.service.name=talk']}
            """;

    void run() {
        start();
        for (var line : LISTS.lines().toList()) {
            var parts = line.split(" ", 2);
            var response = api.get(parts[0] + filters(parts[1]));
            if (response.status() == 200) {
                api.record(
                        line,
                        response.body()
                                .valueStream()
                                .map(TaskScenarios::name)
                                .sorted()
                                .toList()
                                .toString());
            } else {
                api.recordStatus(line, response);
            }
        }
        api.get("/services?status=true")
                .body()
                .forEach(service -> api.record(
                        "status of " + name(service),
                        service.path("ServiceStatus").toString()));
        var task = api.awaitTasks("talk", "running", 1).getFirst();
        container(task);
        logs(task);
        events();
        prune();
        api.update("talk", "", "task/Resources/Limits={'Pids':50}");
        Await.until(
                "the update completes",
                LabCluster.LIMIT,
                () -> api.get("/services/talk")
                        .body()
                        .at("/UpdateStatus/State")
                        .asString("")
                        .equals("completed"));
        api.record(
                "updated limit",
                inspect(api.awaitTasks("talk", "running", 1).getFirst())
                        .at("/HostConfig/PidsLimit")
                        .toString());
    }

    private void start() {
        api.post("/containers/create?name=plain", json("{'Image':'" + TestImages.IDLE + "'}"));
        var token = api.create("secrets", json("{'Name':'token','Data':'YQ=='}"));
        api.create(
                "services",
                spec(
                        "talk",
                        "Labels={'team':'a'}",
                        "UpdateConfig={'Monitor':100000000}",
                        "container/Command=['sh','-c','echo one; echo; stat -c %a:%u /etc/token; echo last; exec idle']",
                        "container/Env=['ZONE=a b,{{.Task.Slot}}']",
                        "container/Labels={'tier':'front'}",
                        "container/Hostname='{{.Service.Name}}-{{.Task.Slot}}'",
                        "container/Init=false",
                        "container/Sysctls={'net.ipv4.ip_forward':'0'}",
                        "container/CapabilityDrop=['CAP_MKNOD']",
                        "container/Secrets=[{'SecretID':'" + token
                                + "','SecretName':'token','File':{'Name':'/etc/token','UID':'7','GID':'0','Mode':416}}]",
                        "task/Resources/Limits={'Pids':40}",
                        "task/LogDriver={'Name':'json-file','Options':{'env':'ZONE','labels':'tier'}}"));
        api.create(
                "services",
                spec(
                        "terminal",
                        "Mode={'Global':{}}",
                        "container/TTY=true",
                        "container/Command=['sh','-c','echo one; echo last >&2; exec idle']"));
        api.create(
                "services",
                spec("job", "Mode={'ReplicatedJob':{}}", "container/Command=['sh','-c','echo last >&2; printf open']"));
        api.create("services", spec("empty", "Mode={'Replicated':{'Replicas':0}}"));
        api.awaitTasks("job", "complete", 1);
        for (var service : List.of("talk", "terminal")) {
            api.awaitTasks(service, "running", 1);
            Await.until(
                    service + " has written its log",
                    LabCluster.LIMIT,
                    () -> api.get("/services/" + service + "/logs?stdout=1")
                            .text()
                            .contains("last"));
        }
    }

    /** Tasks and nodes have no name, so they are only counted. */
    private static String name(JsonNode object) {
        return object.at("/Spec/Name")
                .asString(object.at("/Names/0").asString(object.path("Name").asString("-")))
                .replaceFirst("\\..*", "");
    }

    private JsonNode inspect(JsonNode task) {
        return api.get("/containers/"
                        + task.at("/Status/ContainerStatus/ContainerID").asString() + "/json")
                .body();
    }

    private void container(JsonNode task) {
        var container = inspect(task);
        for (var field : List.of(
                "/Name",
                "/Config/Hostname",
                "/HostConfig/Init",
                "/HostConfig/Sysctls",
                "/HostConfig/CapDrop",
                "/HostConfig/PidsLimit",
                "/HostConfig/LogConfig")) {
            api.record("container " + field, container.at(field).toString());
        }
        api.record(
                "name of a job's container",
                inspect(api.awaitTasks("job", "complete", 1).getFirst())
                        .path("Name")
                        .asString());
    }

    private void logs(JsonNode task) {
        for (var query : List.of(
                "",
                "tail=2",
                "tail=0",
                "tail=-1",
                "tail=-3",
                "tail=all",
                "tail=other",
                "timestamps=1",
                "details=1",
                "details=1&timestamps=1&tail=1",
                "since=1",
                "since=4000000000.5",
                "since=other")) {
            log("logs " + query, "/services/talk/logs?stdout=1&" + query);
        }
        for (var target : List.of(
                "talk/logs",
                "absent/logs",
                "absent/logs?stdout=1",
                "empty/logs?stdout=1",
                "terminal/logs?stdout=1",
                "terminal/logs?stdout=1&details=1",
                "job/logs?stderr=1",
                "job/logs?stdout=1",
                "job/logs?stderr=1&details=1")) {
            log(target, "/services/" + target);
        }
        log("logs of a task", "/tasks/" + task.path("ID").asString() + "/logs?stdout=1");
    }

    private void log(String scenario, String target) {
        var response = api.get(target);
        if (response.status() != 200) {
            api.recordStatus(scenario, response);
            return;
        }
        api.record(
                scenario,
                response.text()
                        .replaceAll("(?s)\\x01\\x00{5}..", "out: ")
                        .replaceAll("(?s)\\x02\\x00{5}..", "err: ")
                        .replace("\r", "<CR>")
                        .replace("\n", "<LF>"));
    }

    private void events() {
        for (var filter : List.of(
                "{'type':['service'],'event':['create']}",
                "{'secret':['token']}",
                "{'type':['container'],'event':['start'],'label':['com.docker.swarm.service.name=talk']}")) {
            var now = Instant.now();
            var text = api.get("/events?since=1&until=%d.%09d&%s"
                            .formatted(now.getEpochSecond(), now.getNano(), filters(filter)))
                    .text();
            api.record(
                    "events " + filter,
                    text.lines()
                            .map(line -> ApiSocket.JSON
                                    .readTree(line)
                                    .at("/Actor/Attributes/name")
                                    .asString())
                            .sorted()
                            .toList()
                            .toString());
        }
    }

    private void prune() {
        api.recordStatus(
                "prune by is-task", api.post("/containers/prune?" + filters("{'is-task':['false']}"), json("{}")));
        for (var filter : List.of("{'label!':['com.docker.swarm.task']}", "{}")) {
            var deleted = api.post("/containers/prune?" + filters(filter), json("{}"))
                    .body()
                    .path("ContainersDeleted");
            api.record("prune " + filter, Integer.toString(deleted.size()));
        }
        log("logs of a pruned task", "/services/job/logs?stdout=1");
    }
}
