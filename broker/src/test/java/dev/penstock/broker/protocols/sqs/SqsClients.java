package dev.penstock.broker.protocols.sqs;

import java.net.URI;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Creates clients of the AWS SDK for a node. The caller closes them. */
final class SqsClients {

    private SqsClients() {}

    static SqsClient at(URI node, String keyId, String secret, ExecutionInterceptor... interceptors) {
        return SqsClient.builder()
                .overrideConfiguration(config -> config.executionInterceptors(List.of(interceptors)))
                .endpointOverride(node)
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(keyId, secret)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }
}
