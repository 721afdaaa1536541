package io.stackctl.e2e;

import static io.stackctl.e2e.ApiTranscript.json;
import static io.stackctl.e2e.ApiTranscript.spec;

import java.util.List;

/** Sends requests at and beyond the limits of what swarm mode accepts. None of them starts a container. */
record ValidationScenarios(ApiTranscript api) {
    private static final String NOWHERE = "task/Placement/Constraints=['node.labels.absent==1']";

    /** One service per line; see {@link ApiTranscript#spec}. */
    private static final String SPECS = """
            Name='taken'
            Name='TAKEN'
            Name='a.b'
            Name='-a'
            Name='a-'
            Name='a b'
            Name='x'
            Name=''
            Name='LONG'
            Labels={'a':1}
            Labels={'a':null}
            container=null
            container/Image=''
            container/Image='Upper/Case'
            container/Image='a:b:c'
            container/Image='a@sha256:12'
            container/Hostname='{{.Absent}}'
            container/Env=['A={{']
            container/Env=['A']
            container/Isolation='default'
            container/Healthcheck={'Interval':999999}
            container/Healthcheck={'Interval':1000000}
            container/Healthcheck={'Timeout':5}
            container/Healthcheck={'StartPeriod':5}
            container/Healthcheck={'Interval':0,'Timeout':0}
            container/Healthcheck={'Retries':-1}
            container/DNSConfig={'Nameservers':['name']}
            container/Privileges={'SELinuxContext':{'Disable':true}}
            container/Mounts=[{'Type':'tmpfs','Target':'/a'},{'Type':'tmpfs','Target':'/a'}]
            container/Mounts=[{'Type':'other','Target':'/a'}]
            container/Mounts=[{'Type':'TMPFS','Target':'/a'}]
            container/Mounts=[{'Type':'tmpfs','Target':'a'}]
            container/Mounts=[{'Type':'bind','Source':'/a','Target':'/a','BindOptions':{'Propagation':'other'}}]
            container/Secrets=[{'SecretID':'KEY','SecretName':'key','File':{'Name':'a'}}]
            container/Secrets=[{'SecretID':'KEY','SecretName':'key','File':{'Name':''}}]
            container/Secrets=[{'SecretID':'KEY','SecretName':'key'}]
            container/Secrets=[{'SecretID':'KEY','SecretName':'absent','File':{'Name':'a'}}]
            container/Secrets=[{'SecretID':'KEY','File':{'Name':'a'}}]
            container/Secrets=[{'SecretID':'absent','SecretName':'key','File':{'Name':'a'}}]
            container/Secrets=[{'SecretName':'key','File':{'Name':'a'}}]
            container/Configs=[{'ConfigID':'absent','ConfigName':'absent','File':{'Name':'a'}}]
            task/Runtime='other'
            task/Resources/Limits={'NanoCPUs':999999}
            task/Resources/Limits={'NanoCPUs':1000000}
            task/Resources/Reservations={'NanoCPUs':-1}
            task/Resources/Limits={'MemoryBytes':4194303}
            task/Resources/Limits={'Pids':-1}
            task/RestartPolicy={'Delay':-1}
            task/RestartPolicy={'Window':-1}
            task/RestartPolicy={'Condition':'always'}
            task/Placement/Constraints=['node.role']
            task/Placement/Constraints=['1==a']
            task/Placement/Constraints=['node.role==']
            task/Placement/Constraints=['other==a']
            task/Networks=[{'Target':'absent'}]
            task/Networks=[{'Target':'ingress'}]
            task/ForceUpdate=-1
            Mode={'Replicated':{'Replicas':-1}}
            Mode={'Replicated':{},'Global':{}}
            Mode={'GlobalJob':{}}
            Mode={'ReplicatedJob':{}} & UpdateConfig={'Parallelism':1}
            UpdateConfig={'Delay':-1}
            UpdateConfig={'Monitor':-1}
            UpdateConfig={'MaxFailureRatio':1.5}
            UpdateConfig={'FailureAction':'other'}
            UpdateConfig={'Order':'other'}
            EndpointSpec={'Mode':'other'}
            EndpointSpec={'Mode':'dnsrr','Ports':[{'TargetPort':80}]}
            EndpointSpec/Ports=[{'TargetPort':80,'PublishedPort':8100}]
            EndpointSpec/Ports=[{'TargetPort':80,'PublishedPort':8100,'PublishMode':'host'}]
            EndpointSpec/Ports=[{'TargetPort':80,'PublishedPort':8100,'Protocol':'udp'}]
            EndpointSpec/Ports=[{'TargetPort':80,'PublishedPort':8101},{'TargetPort':81,'PublishedPort':8101}]
            EndpointSpec/Ports=[{'TargetPort':80,'Protocol':'TCP','PublishMode':'Host'}]
            EndpointSpec/Ports=[{'TargetPort':70000}]
            """;

    void run() {
        var key = api.create("secrets", json("{'Name':'key','Data':'YQ=='}"));
        api.create("services", spec("taken", NOWHERE, "EndpointSpec/Ports=[{'TargetPort':80,'PublishedPort':8100}]"));
        int number = 0;
        for (var line : SPECS.lines().toList()) {
            var settings = NOWHERE + " & " + line.replace("KEY", key).replace("LONG", "a".repeat(64));
            api.recordStatus(line, api.post("/services/create", spec("v" + number++, settings.split(" & ", -1))));
        }
        api.create("services", spec("untyped", NOWHERE, "container/Mounts=[{'Source':'/tmp','Target':'/a'}]"));
        api.record(
                "mount without a type",
                api.awaitTasks("untyped", "pending", 1)
                        .getFirst()
                        .at("/Spec/ContainerSpec/Mounts/0/Type")
                        .toString());
        updates();
        contents("secrets");
        contents("configs");
        api.recordStatus("remove a secret in use", api.delete("/secrets/key"));
        api.recordStatus("remove an absent service", api.delete("/services/absent"));
        for (var target : List.of(
                "/services/absent",
                "/tasks/absent",
                "/nodes/absent",
                "/services?status=maybe",
                "/networks/ingress?verbose=maybe",
                "/services/taken?insertDefaults=maybe")) {
            api.recordStatus(target, api.get(target));
        }
    }

    private void updates() {
        for (var query : List.of("&rollback=previous", "&rollback=other", "&registryAuthFrom=other")) {
            api.recordStatus("update " + query, api.update("taken", query));
        }
        for (var query : List.of("", "?version=a", "?version=99999")) {
            api.recordStatus("update " + query, api.post("/services/taken/update" + query, spec("taken", NOWHERE)));
        }
        for (var setting : List.of(
                "Name='other'",
                "Mode={'Global':{}}",
                "container/Image='Upper/Case'",
                "task/Resources/Limits={'NanoCPUs':1}",
                "task/Networks=[{'Target':'absent'}]",
                "Labels={'a':'1'}",
                "Labels={}")) {
            api.recordStatus("update " + setting, api.update("taken", "", setting));
            api.record(
                    "labels after " + setting,
                    api.get("/services/taken").body().at("/Spec/Labels").toString());
        }
    }

    private void contents(String kind) {
        for (var body : List.of(
                "{'Name':'a.b','Data':'YQ=='}",
                "{'Name':'a.b','Data':'Yg=='}",
                "{'Name':'a/b','Data':'YQ=='}",
                "{'Data':'YQ=='}",
                "{'Name':'empty'}",
                "{'Name':'raw','Data':'!'}")) {
            api.recordStatus(kind + " " + body, api.post("/" + kind + "/create", json(body)));
        }
        api.recordStatus("remove from " + kind, api.delete("/" + kind + "/a.b"));
        api.recordStatus("remove again from " + kind, api.delete("/" + kind + "/a.b"));
    }
}
