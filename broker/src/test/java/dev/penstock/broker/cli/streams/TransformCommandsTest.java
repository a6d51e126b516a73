package dev.penstock.broker.cli.streams;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import org.junit.jupiter.api.Test;

class TransformCommandsTest extends OnFakeApi {

    private static final String GROUP = json("{'name':'g','stream':'crm','state':'active','filter':{'tables':['a.t']},"
            + "'transform':{'exclude':{'a.t':['pw']},'format':'row'}}");

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    @Test
    void shouldMakeOneTransformOfAllOptions() {
        api.responses("POST /v1/groups", "201" + GROUP);

        CliRun run = run(("groups create g --json --exclude a.t=x,y --exclude a.t=z --mask \"a=b\".*=m --include a.u=i"
                        + " --rename a.t=p:q,r:s --format row --transform {\"exclude\":{\"a.t\":[\"w\"]}}")
                .split(" "));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(api.asked().get(0))
                .contains(
                        json("'transform':{'exclude':{'a.t':['w','x','y','z']},'format':'row','include':{'a.u':['i']},"
                                + "'mask':{'\\'a=b\\'.*':['m']},'rename':{'a.t':{'p':'q','r':'s'}}}"));
    }

    @Test
    void shouldAddToTheTransformOfAGroupOrRemoveIt() {
        api.responses("GET /v1/groups/g", GROUP).responses("PATCH /v1/groups/g", GROUP);

        run("groups", "update", "g", "--json", "--mask", "a.t=m", "--body", "record");
        run("groups", "update", "g", "--json", "--transform", "{}");

        assertThat(api.asked())
                .filteredOn(request -> request.startsWith("PATCH"))
                .satisfiesExactly(
                        added -> assertThat(added)
                                .endsWith(
                                        json(
                                                "{'transform':{'exclude':{'a.t':['pw']},'mask':{'a.t':['m']},'body':'record','format':null}}")),
                        replaced -> assertThat(replaced).endsWith(json("{'transform':{}}")));
    }

    @Test
    void shouldRefuseMalformedOptionsWithoutARequest() {
        for (String options : new String[] {
            "--exclude pw",
            "--rename a.t=x",
            "--format row --body 1",
            "--transform {'mask':{},'mask':{}}",
            "--transform []"
        }) {
            assertThat(run(json("transforms test " + options).split(" ")).exitCode())
                    .as(options)
                    .isEqualTo(2);
        }
        assertThat(api.asked()).isEmpty();
    }

    @Test
    void shouldShowInputBesideOutputForAGroup() {
        String event = json("{'offset':'7','action':'insert','metadata':{'schema':'a','table':'t'}}");
        api.responses("GET /v1/groups/g", GROUP)
                .responses(
                        "POST /v1/transforms/test",
                        json("{'warnings':['odd'],'results':[{'input':" + event + ",'output':[1.10]},{'input':" + event
                                + ",'error':'no number'}]}"));

        CliRun run = run("transforms", "test", "--group", "g", "--offset", "7");

        String input = "7  insert  a.t\n  input   " + event + "\n";
        assertThat(run.out()).isEqualTo(input + "  output  [1.10]\n" + input + "  failed  no number\n");
        assertThat(run.err()).isEqualTo("warning: odd\ntransformed 1, failed 1\n");
        assertThat(api.asked().get(1)).contains(json("'stream':'crm'"), json("['pw']"), json("'tables':['a.t']"));
    }

    @Test
    void shouldPrintATokenWithATransform() {
        api.responses("POST /v1/streams/main/tokens", json("201{'token':'a.b.c','expires_at':'2026-11-21T11:00:00Z'}"));

        CliRun run = run("streams", "token", "main", "--table", "a.t", "--include", "a.t=id", "--expires-in", "1m");

        assertThat(run.out()).isEqualTo("a.b.c\n");
        assertThat(api.asked().get(0))
                .endsWith(json(
                        "{'expires_in':'60s','filter':{'tables':['a.t']},'transform':{'include':{'a.t':['id']}}}"));
    }
}
