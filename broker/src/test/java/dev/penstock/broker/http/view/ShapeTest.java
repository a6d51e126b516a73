package dev.penstock.broker.http.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.penstock.broker.http.OnTestNode;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShapeTest extends OnTestNode {

    private Shape shapeOf(String operation) {
        return DeclaredShapes.of(node.router.routes().stream()
                .flatMap(route -> route.contract().stream())
                .filter(contract -> contract.id().equals(operation))
                .findFirst()
                .orElseThrow());
    }

    private static byte[] bytesOf(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static String filtered(Shape shape, String text) {
        return new String(shape.filter(List.of(bytesOf(text))), UTF_8).replace('"', '\'');
    }

    @Test
    void shouldWithholdWhatIsNotDeclaredAtItsPlace() {
        Shape shape = Shape.of("a b").with("list", Shape.of("c"));

        assertThat(filtered(shape, "{'a':[0.500,null],'b':{'a':1},'list':[{'c':true,'a':2},{}],'d':null,'c':3}"))
                .isEqualTo(
                        "{'a':[0.500,null],'b':{'withheld':['a']},'list':[{'c':true,'withheld':['a']},{}],'d':null,'withheld':['c']}");
    }

    @Test
    void shouldFindTheEndOfAValueWhereverThePiecesEnd() {
        byte[] body = bytesOf("{'row' : {'x':['}]\\',\\\\', {'a':-1e3}],\n'é':''} , 'a':'é\\''}");

        for (int at = 0; at <= body.length; at++) {
            List<byte[]> pieces = List.of(Arrays.copyOf(body, at), Arrays.copyOfRange(body, at, body.length));

            assertThat(Shape.of("a").filter(pieces)).isEqualTo(bytesOf("{'withheld':['row'],'a':'é\\''}"));
        }
    }

    @Test
    void shouldTakeNoMemoryForARow() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int million = 1 << 20;
        List<byte[]> body = List.of(bytesOf("{'event':[" + "{'a':1},".repeat(million) + "{'" + "n".repeat(million)
                + "':" + "9".repeat(million) + "}," + "[".repeat(million) + "]".repeat(million) + "],'id':'x'}"));
        Shape message = shapeOf("showDeadLetter");
        filtered(message, "{'event':1,'id':'loads the classes'}");

        long before = threads.getCurrentThreadAllocatedBytes();
        byte[] rest = message.filter(body);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(million / 2);
        assertThat(rest).isEqualTo(bytesOf("{'withheld':['event'],'id':'x'}"));
    }

    @Test
    void shouldKeepOnlyOurOwnWordsOfACause() {
        assertThat(filtered(
                        shapeOf("showSink"),
                        "{'reason':'index private: it responded with status 403','failure':'private'}"))
                .isEqualTo("{'reason':'responded with status 403 [details withheld]','failure':'[details withheld]'}");
        assertThat(filtered(
                        shapeOf("listWebhookAttempts").member("attempts"),
                        "{'status':null,'failure':'the response is not valid HTTP/1.1: private'}"))
                .contains("not valid HTTP/1.1")
                .doesNotContain("private");
        String cause = "'an error (SQLSTATE 22P02: private)'";
        assertThat(List.of(
                        filtered(shapeOf("describeSource"), "{'detail':" + cause + ",'stop_reason':" + cause + "}"),
                        filtered(shapeOf("describeCluster"), "{'sources':[{'detail':" + cause + "}]}"),
                        filtered(shapeOf("describeBackfill"), "{'state':'running','reason':" + cause + "}")))
                .allSatisfy(rest ->
                        assertThat(rest).contains("an error (SQLSTATE 22P02)").doesNotContain("private"));
    }
}
