package dev.penstock.broker.cli.backups;

import dev.penstock.base.config.S3Settings;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The options that say where a bucket is, whether the command reads it or the cluster does. */
public final class BucketOptions {

    public static final String REGION = "PENSTOCK_S3_REGION";
    private static final String ENDPOINT = "PENSTOCK_S3_ENDPOINT";

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "Server of the bucket. Default: " + ENDPOINT + ".")
    private String endpoint = "";

    @Option(
            names = "--s3-region",
            paramLabel = "NAME",
            description = "Default: " + REGION + ", else the region in the endpoint's name, else "
                    + S3Settings.DEFAULT_REGION + ".")
    private String region = "";

    @Option(names = "--s3-virtual-host", description = "Put the bucket in the host name instead of the path.")
    private boolean virtualHost;

    /** Empty if neither the option nor the variable is set. */
    public String endpoint(UnaryOperator<String> variables) {
        return endpoint.isEmpty() ? variables.apply(ENDPOINT) : endpoint;
    }

    /** Empty without the option. */
    public String region() {
        return region;
    }

    public boolean virtualHost() {
        return virtualHost;
    }
}
