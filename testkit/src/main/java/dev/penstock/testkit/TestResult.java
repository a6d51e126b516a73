package dev.penstock.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * How one test ended, as Maven reports it.
 *
 * @param type the simple name of its class
 * @param method without parameters; empty if the class ended outside of its tests
 * @param reason of a failure or a skip
 */
record TestResult(String type, String method, Outcome outcome, String reason) {
    enum Outcome {
        PASSED,
        SKIPPED,
        FAILED
    }

    String name() {
        return type + "." + method;
    }

    /** Reads a file {@code TEST-*.xml}. */
    static List<TestResult> read(Path report) throws IOException {
        try {
            NodeList cases = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("testcase");
            return IntStream.range(0, cases.getLength())
                    .mapToObj(i -> of((Element) cases.item(i)))
                    .toList();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read the report " + report, e);
        }
    }

    private static TestResult of(Element test) {
        // Maven adds the name of a run in parentheses, and to a method its parameters.
        String type = test.getAttribute("classname").replaceAll("[($].*", "").replaceAll(".*\\.", "");
        String method = test.getAttribute("name").replaceAll("(?s)\\W.*", "");
        for (String tag : List.of("failure", "error", "skipped")) {
            if (test.getElementsByTagName(tag).item(0) instanceof Element end) {
                String reason = end.hasAttribute("message") ? end.getAttribute("message") : end.getTextContent();
                return new TestResult(
                        type, method, tag.equals("skipped") ? Outcome.SKIPPED : Outcome.FAILED, reason.strip());
            }
        }
        return new TestResult(type, method, Outcome.PASSED, "");
    }
}
