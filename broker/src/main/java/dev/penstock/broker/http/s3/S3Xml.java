package dev.penstock.broker.http.s3;

import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The texts of a response of S3, by paths such as {@code /Error/Code}. A body that is not XML has none. */
record S3Xml(Map<String, List<String>> texts) {

    static S3Xml parse(byte[] body) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        Map<String, List<String>> texts = new HashMap<>();
        StringBuilder path = new StringBuilder();
        try {
            XMLStreamReader xml =
                    factory.createXMLStreamReader(new StringReader(new String(body, StandardCharsets.UTF_8)));
            for (; xml.hasNext(); xml.next()) {
                if (xml.isStartElement()) {
                    path.append('/').append(xml.getLocalName());
                } else if (xml.isEndElement()) {
                    path.setLength(path.lastIndexOf("/"));
                } else if (xml.isCharacters()) {
                    texts.computeIfAbsent(path.toString(), any -> new ArrayList<>())
                            .add(xml.getText());
                }
            }
            return new S3Xml(texts);
        } catch (XMLStreamException e) {
            return new S3Xml(Map.of());
        }
    }

    List<String> all(String path) {
        return texts.getOrDefault(path, List.of());
    }

    /** Empty if there is none. */
    String first(String path) {
        return all(path).stream().findFirst().orElse("");
    }
}
