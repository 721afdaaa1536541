package io.stackctl.wire.engine;

import static io.stackctl.wire.engine.Submission.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.spec.Command;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Inspect returns what a client sent, while specs are compared in normalized form. */
class SubmittedJsonTest {
    private static final String CONTAINER = "/TaskTemplate/ContainerSpec";
    private static final String MINIMAL = "{'TaskTemplate':{'ContainerSpec':{'Image':'app:1'}}}";

    /** Has only fields that Docker returns unchanged. */
    private static final String UNUSUAL = """
            {'Name':'web','Labels':{},'Mode':{'Replicated':{'Replicas':1}},
             'TaskTemplate':{'ForceUpdate':0,'Runtime':'container',
              'ContainerSpec':{'Image':'app:1','Isolation':'default','StopGracePeriod':10000000000,
               'Env':['PASSWORD=example','A=1'],'CapabilityAdd':['sys_time','NET_ADMIN'],'Hosts':['10.0.0.1 db database'],
               'Privileges':{'CredentialSpec':null,'SELinuxContext':null,'NoNewPrivileges':false},
               'Ulimits':[{'Name':'nproc','Soft':0,'Hard':0},{'Name':'core','Soft':1,'Hard':1}],
               'Mounts':[{'Type':'volume','Source':'data','Target':'/data'},
                         {'Type':'bind','Source':'/a','Target':'/a','BindOptions':{}},{'Type':'tmpfs','Target':'/t'}]},
              'RestartPolicy':{'Condition':'any','MaxAttempts':0,'Window':0},
              'Resources':{'Limits':{'MemoryBytes':67108864}},
              'Placement':{'Constraints':['node.role == worker']},
              'Networks':[{'Target':'front'},{'Target':'back'}]},
             'UpdateConfig':{'Parallelism':1,'FailureAction':'pause','MaxFailureRatio':0,'Order':'stop-first'},
             'EndpointSpec':{'Mode':'vip','Ports':[
              {'Name':'tls','Protocol':'tcp','TargetPort':443,'PublishedPort':443,'PublishMode':'ingress'},
              {'Protocol':'tcp','TargetPort':80,'PublishedPort':80,'PublishMode':'ingress'}]}}
            """;

    private static JsonNode inspect(ServiceSpec spec) {
        return Submission.of(spec).inspect(DefaultValues.LEFT_OUT);
    }

    @Test
    void orderSpellingAndDefaultsSurviveStorage() throws SpecException, DecodeException {
        var spec = Submission.create(json(UNUSUAL)).spec();
        assertThat(inspect(SpecCodec.fromMessage(SpecCodec.toMessage(spec)))).isEqualTo(json(UNUSUAL));
    }

    @Test
    void onlyWhatDockerFillsInIsAdded() throws SpecException {
        var sent = Submission.create(json(MINIMAL));
        assertThat(sent.inspect(DefaultValues.LEFT_OUT)).isEqualTo(json("""
                {'Name':'web','Labels':{},'Mode':{'Replicated':{'Replicas':1}},'TaskTemplate':
                 {'ContainerSpec':{'Image':'app:1','Isolation':'default'},'ForceUpdate':0,'Runtime':'container'}}"""));
        var full = sent.inspect(DefaultValues.SHOWN);
        assertThat(full.at("/UpdateConfig/Monitor").asLong()).isEqualTo(5_000_000_000L);
        assertThat(full.at("/TaskTemplate/Resources")).isEqualTo(json("{}"));
    }

    @Test
    void anotherSpellingIsTheSameSpec() throws SpecException {
        var sent = Submission.create(json(UNUSUAL));
        var respelled = UNUSUAL.replace("'sys_time','NET_ADMIN'", "'CAP_NET_ADMIN','CAP_SYS_TIME'")
                .replace(" == ", "==")
                .replace("'PASSWORD=example','A=1'", "'A=1','PASSWORD=example'");
        assertThat(sent.update(json(respelled)).spec()).isEqualTo(sent.spec());
    }

    @Test
    void aLaterChangeIsShownAndTheRestStaysAsSent() throws SpecException {
        var spec = Submission.create(json(UNUSUAL)).spec();
        var changed = spec.withContainer(spec.container().withCommand(Command.OF_IMAGE));
        var expected = json(UNUSUAL);
        ((ObjectNode) expected.at(CONTAINER)).remove("Env");
        assertThat(inspect(changed)).isEqualTo(expected);
        assertThat(changed.submitted().differences().toString()).doesNotContain("PASSWORD");
    }

    @Test
    void theLastEntryOfAVariableWins() throws SpecException {
        var sent = Submission.create(json(MINIMAL.replace("'Image'", "'Env':['A=2','A1=0','A=1'],'Image'")));
        assertThat(sent.spec().container().command().environment()).containsExactly("A1=0", "A=2", "A=1");
    }

    @Test
    void noNewPrivilegesCanBeTurnedOffAgain() throws SpecException {
        var sent = Submission.create(json(UNUSUAL.replace("'NoNewPrivileges':false", "'NoNewPrivileges':true")));
        assertThat(sent.spec().container().privileges().securityOptions()).containsExactly("no-new-privileges:true");
        assertThat(sent.update(json(UNUSUAL)).spec().container().privileges().securityOptions())
                .isEmpty();
    }

    @Test
    void warningsAreLimitedAndQuoteNoValues() throws SpecException {
        var request = (ObjectNode) json(MINIMAL);
        for (int i = 0; i < 1_000; i++) {
            request.put(i + "x".repeat(500), "password");
        }
        assertThat(Submission.create(request).warnings())
                .hasSize(21)
                .allSatisfy(warning -> assertThat(warning).hasSizeLessThan(200).doesNotContain("password"));
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void itemsWithCollidingHashesAreMatchedQuickly() throws SpecException {
        var variables = new StringJoiner("=1','", "['", "=1']");
        for (int i = 1 << 16; i < 1 << 17; i++) {
            // "Aa" and "BB" have the same hash.
            variables.add(Integer.toBinaryString(i).replace("0", "BB").replace("1", "Aa"));
        }
        var request = json("{'TaskTemplate':{'ContainerSpec':{'Image':'app:1','Env':" + variables + "}}}");

        var returned = inspect(Submission.create(request).spec()).at(CONTAINER + "/Env");

        assertThat(returned.size()).isEqualTo(1 << 16);
        assertThat(returned.path(0)).isEqualTo(request.at(CONTAINER + "/Env/0"));
    }
}
