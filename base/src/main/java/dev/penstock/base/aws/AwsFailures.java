package dev.penstock.base.aws;

import dev.penstock.base.text.Excerpt;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Says whether a failed call can be repeated, and explains it. A server's own message is left out, because it may quote a token. Pure. */
public final class AwsFailures {

    /** These come with a status below 500. */
    private static final Set<String> TEMPORARY =
            Set.of("RequestTimeout", "OperationAborted", "BadDigest", "IncompleteBody", "IDPCommunicationError");

    private AwsFailures() {}

    static boolean isTemporary(Throwable failure) {
        if (failure instanceof AwsServiceException refusal) {
            int status = refusal.statusCode();
            return (status >= 500 && status != 501)
                    || status == 408
                    || isThrottling(refusal)
                    || TEMPORARY.contains(code(refusal));
        }
        return failure instanceof IOException
                || (failure instanceof SdkException && failure.getCause() instanceof IOException);
    }

    static boolean isThrottling(Throwable failure) {
        return failure instanceof AwsServiceException refusal && refusal.isThrottlingException();
    }

    /** @param permission the action of IAM that the call needs */
    public static String ofS3(String server, String permission, SdkException failure) {
        return explain(server, failure, refusal -> switch (code(refusal)) {
            case "RequestTimeTooSkewed" ->
                "the clocks of this machine and the server differ too much, so correct the wrong one";
            case "InvalidAccessKeyId" ->
                "the server does not know the access key, or it is temporary and needs its session token";
            case "SignatureDoesNotMatch" -> "check the secret of the access key, and that no proxy changes the request";
            case "ExpiredToken", "TokenRefreshRequired" -> "the temporary credentials have expired, so renew them";
            case "InvalidToken" -> "check that the session token belongs to the access key";
            case "AccessDenied" ->
                "check that the policies of the key or role, the bucket and its KMS key give the permission "
                        + permission;
            case "NoSuchBucket" -> "check that the bucket exists";
            case "InvalidObjectState" ->
                "the object is archived, so restore it and exempt the backups from the lifecycle rule";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                "the server wants the bucket in the host name, so set backup.s3.virtual_host, virtual_host of the archive, or --s3-virtual-host";
            case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion" ->
                regionHint(refusal);
            default -> refusal.statusCode() / 100 == 3 ? regionHint(refusal) : generalHint(refusal);
        });
    }

    static String ofSts(String server, SdkException failure) {
        return explain(server, failure, refusal -> switch (code(refusal)) {
            case "AccessDenied" -> "check that the role exists, and that its trust policy admits this service account";
            case "ExpiredToken", "ExpiredTokenException" -> "the token in aws.token_file has expired";
            case "InvalidIdentityToken" ->
                "check that IAM knows the issuer and the audience of the token in aws.token_file";
            default -> generalHint(refusal);
        });
    }

    private static String regionHint(AwsServiceException refusal) {
        return refusal.awsErrorDetails()
                        .sdkHttpResponse()
                        .firstMatchingHeader("x-amz-bucket-region")
                        .map(region -> "the bucket is in " + Excerpt.of(region) + ", so ")
                        .orElse("")
                + "check the endpoint and the region";
    }

    private static String generalHint(AwsServiceException refusal) {
        if (isTemporary(refusal)) {
            return "the server is busy or the connection is unreliable, and all attempts have failed";
        }
        if (refusal.statusCode() == 407) {
            return "check the user and password in the URL of the proxy";
        }
        if (code(refusal).startsWith("KMS.")) {
            return "check the KMS key of the bucket";
        }
        return code(refusal).isEmpty() ? "the response has no error code, so check the endpoint and the proxy" : "";
    }

    private static String explain(String server, SdkException failure, Function<AwsServiceException, String> hints) {
        if (failure instanceof AwsServiceException refusal) {
            String hint = hints.apply(refusal);
            return (server + " responded with " + refusal.statusCode() + " " + code(refusal)).strip()
                    + (hint.isEmpty() ? "" : "; " + hint);
        }
        if (failure instanceof AbortedException) {
            return "a request to " + server + " was interrupted";
        }
        if (failure instanceof ApiCallTimeoutException) {
            return "all attempts to reach " + server + " have timed out";
        }
        return failure.getCause() instanceof IOException cause
                ? server + ": " + cause.getMessage()
                : "a request to " + server + " failed (" + Excerpt.of(String.valueOf(failure.rawMessage()))
                        + "); check the endpoint";
    }

    /** Returns the empty text if the response has no code. */
    public static String code(AwsServiceException refusal) {
        return refusal.awsErrorDetails() == null
                ? ""
                : Excerpt.of(Objects.toString(refusal.awsErrorDetails().errorCode(), ""));
    }
}
