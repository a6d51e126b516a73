package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/** The build runs no annotation processors, so this test compares the metadata for IDEs with the code. */
class MetadataTest {

    private static final Path FILE = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");

    private record Property(String type, String defaultValue) {}

    private final Map<String, Property> ofCode = new TreeMap<>();

    @Test
    void shouldDescribeEachPropertyWithItsTypeAndDefault() throws Exception {
        for (Resource file :
                new PathMatchingResourcePatternResolver().getResources("classpath*:dev/penstock/spring/**/*.class")) {
            AnnotationMetadata type =
                    new SimpleMetadataReaderFactory().getMetadataReader(file).getAnnotationMetadata();
            if (type.hasAnnotation(ConfigurationProperties.class.getName())) {
                Class<?> properties = Class.forName(type.getClassName());
                addComponents(
                        properties.getAnnotation(ConfigurationProperties.class).value(), properties);
            }
            addSwitch(type.getAnnotations().get(ConditionalOnProperty.class));
            type.getDeclaredMethods()
                    .forEach(method -> addSwitch(method.getAnnotations().get(ConditionalOnProperty.class)));
        }

        assertThat(described()).isEqualTo(ofCode);
    }

    private void addComponents(String prefix, Class<?> properties) {
        Parameter[] parameters = properties.getDeclaredConstructors()[0].getParameters();
        for (int i = 0; i < parameters.length; i++) {
            DefaultValue value = parameters[i].getAnnotation(DefaultValue.class);
            String type = parameters[i].getType().isPrimitive()
                    ? ClassUtils.resolvePrimitiveIfNecessary(parameters[i].getType())
                            .getName()
                    : parameters[i].getParameterizedType().getTypeName();
            ofCode.put(
                    prefix + "." + DataObjectPropertyName.toDashedForm(properties.getRecordComponents()[i].getName()),
                    new Property(type, value == null ? "" : String.join(",", value.value())));
        }
    }

    private void addSwitch(MergedAnnotation<ConditionalOnProperty> condition) {
        if (condition.isPresent()) {
            for (String name : condition.getStringArray("name")) {
                ofCode.put(
                        name,
                        new Property(Boolean.class.getName(), String.valueOf(condition.getBoolean("matchIfMissing"))));
            }
        }
    }

    private static Map<String, Property> described() throws IOException {
        Map<String, Property> described = new TreeMap<>();
        for (JsonNode property : new ObjectMapper().readTree(FILE.toFile()).path("properties")) {
            assertThat(property.path("description").asText()).endsWith(".");
            described.put(
                    property.path("name").asText(),
                    new Property(
                            property.path("type").asText(),
                            property.path("defaultValue").asText()));
        }
        return described;
    }
}
