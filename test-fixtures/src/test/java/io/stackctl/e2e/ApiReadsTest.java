package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The Docker API's lists and filters behave as Docker's do, also while the engine is down. */
@Tag("cluster")
class ApiReadsTest {
    @TempDir
    private Path directory;

    private LocalDaemon daemon;
    private ApiSocket api;

    @BeforeEach
    void start() {
        daemon = new LocalDaemon(directory, "m");
        daemon.init();
        api = new ApiSocket(directory.resolve("m/run/docker.sock"));
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    /** JSON in this class is written with single quotes. */
    private JsonNode post(String target, String json) throws IOException {
        var response = api.post(target, ApiSocket.JSON.readTree(json.replace('\'', '"')));
        assertThat(response.status()).as(response.body().toString()).isLessThan(300);
        return response.body();
    }

    private static String filtered(String path, String filters) {
        return path + "?filters=" + URLEncoder.encode(filters.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    private ApiSocket.Response get(String target) {
        try {
            return api.get(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<JsonNode> list(String path, String filters) {
        var response = get(filtered(path, filters));
        assertThat(response.status()).as(response.body().toString()).isEqualTo(200);
        return response.body().valueStream().toList();
    }

    private List<String> names(String path, String filters) {
        return list(path, filters).stream()
                .map(object ->
                        object.at("/Spec/Name").asString(object.path("Name").asString("")))
                .toList();
    }

    private void createObjects() throws IOException {
        post("/networks/create", "{'Name':'front','Driver':'overlay','Labels':{'team':'a'}}");
        post("/networks/create", "{'Name':'front2','Driver':'overlay','Labels':{'team':'b'}}");
        post("/networks/create", "{'Name':'back','Driver':'overlay'}");
        post(
                "/services/create",
                "{'Name':'web','Labels':{'team':'a'},'TaskTemplate':{'ContainerSpec':{'Image':'a:1'},'Networks':[{'Target':'front'}]}}");
        Await.until(
                "the task runs",
                LocalDaemon.LIMIT,
                () -> get("/tasks").body().at("/0/Status/State").asString("").equals("running"));
    }

    @Test
    void filtersMatchAsInDocker() throws IOException {
        createObjects();
        assertThat(names("/networks", "{'name':['^front$']}")).containsExactly("front");
        assertThat(names("/networks", "{'name':['ont.$|ack']}")).containsExactly("back", "front2");
        assertThat(names("/networks", "{'label':['team=']}")).isEmpty();
        assertThat(names("/networks", "{'dangling':['true']}")).containsExactly("back", "front2");
        assertThat(names("/networks", "{'type':['builtin']}")).isEmpty();
        assertThat(get(filtered("/networks", "{'dangling':['maybe']}")).status())
                .isEqualTo(400);

        assertThat(names("/services", "{'label':['team='],'name':null}")).containsExactly("web");
        assertThat(names("/services", "{'name':['^web']}")).isEmpty();

        var task = get("/tasks").body().at("/0/ID").asString();
        assertThat(list("/tasks", "{'name':['we']}")).hasSize(1);
        assertThat(list("/tasks", "{'name':['web.1." + task + "']}")).hasSize(1);
        assertThat(get("/tasks/web.1." + task).status()).isEqualTo(200);
        assertThat(list("/tasks", "{'desired-state':['Running'],'_up-to-date':['1']}"))
                .hasSize(1);
        assertThat(list("/tasks", "{'desired-state':['failed']}")).isEmpty();
        assertThat(list("/nodes", "{'role':['Manager'],'membership':['']}")).hasSize(1);

        var id = post("/secrets/create", "{'Name':'one','Data':'YQ=='}")
                .path("ID")
                .asString();
        post("/secrets/create", "{'Name':'two','Data':'YQ=='}");
        assertThat(names("/secrets", "{'id':['" + id + "'],'name':['TW']}")).containsExactly("one", "two");
        assertThat(names("/secrets", "{'names':['tw']}")).isEmpty();
    }

    @Test
    void networksAreInspectedAndPrunedWithoutAnEngine() throws IOException {
        assertThat(get("/version").body().path("ApiVersion").asString()).isEqualTo("1.44");
        createObjects();
        assertThat(get("/networks/front").body().has("Services")).isFalse();
        var front = get("/networks/front?verbose=true").body();
        assertThat(front.at("/Peers/0/IP").asString()).isEqualTo("127.0.0.1");
        assertThat(new DockerResponseShapes().differences("/networks", front)).isEmpty();
        assertThat(front.at("/Services/web/Tasks/0/EndpointIP").asString() + "/")
                .isEqualTo(get("/tasks")
                        .body()
                        .at("/0/NetworksAttachments/0/Addresses/0")
                        .asString()
                        .replaceFirst("\\d+$", ""));

        assertThat(post(filtered("/networks/prune", "{'until':['1h']}"), "{}").path("NetworksDeleted"))
                .isEmpty();
        assertThat(post(filtered("/networks/prune", "{'label!':['team']}"), "{}")
                        .path("NetworksDeleted"))
                .hasToString("[\"back\"]");
        assertThat(post("/networks/prune", "{}").path("NetworksDeleted")).hasToString("[\"front2\"]");
        assertThat(names("/networks", "{}")).containsExactly("front");
    }

    @Test
    void theAddressOfAnEndedTaskKeepsAPrefixWhenItsNetworkIsGone() throws IOException {
        createObjects();
        daemon.good("service", "update", "--detach", "--network-rm", "front", "web");
        Await.until("the network is deleted", LocalDaemon.LIMIT, () -> {
            daemon.query("network", "rm", "front");
            return get("/tasks").body().findValues("Network").stream().noneMatch(network -> network.has("Spec"));
        });
        assertThat(get("/tasks").body().findValues("Addresses"))
                .singleElement()
                .asString()
                .matches("\\[\"[0-9.]+/32\"]");
    }

    @Test
    void theSlotsOfAReplicatedJobCountFromZero() throws IOException {
        post(
                "/services/create",
                "{'Name':'job','Mode':{'ReplicatedJob':{'MaxConcurrent':2,'TotalCompletions':2}},'TaskTemplate':{'ContainerSpec':{'Image':'a:1'}}}");
        Await.until(
                "both tasks exist",
                LocalDaemon.LIMIT,
                () -> list("/tasks", "{}").size() == 2);
        assertThat(list("/tasks", "{}").stream().map(task -> task.path("Slot").asInt(0)))
                .containsExactlyInAnyOrder(0, 1);
    }
}
