package dev.penstock.broker.protocols.sqs;

import java.util.Optional;

/**
 * An error of SQS. Clients read the type in the body or the code in a header, depending on their language. Has no stack
 * trace.
 */
public final class SqsFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final SqsError kind;

    /** Errors of SQS' model, and those that every AWS service shares. */
    public enum SqsError {
        QUEUE_DOES_NOT_EXIST("com.amazonaws.sqs#QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue", 400),
        RECEIPT_HANDLE_IS_INVALID("com.amazonaws.sqs#ReceiptHandleIsInvalid", "ReceiptHandleIsInvalid", 404),
        EMPTY_BATCH("com.amazonaws.sqs#EmptyBatchRequest", "AWS.SimpleQueueService.EmptyBatchRequest", 400),
        TOO_MANY_ENTRIES(
                "com.amazonaws.sqs#TooManyEntriesInBatchRequest",
                "AWS.SimpleQueueService.TooManyEntriesInBatchRequest",
                400),
        IDS_NOT_DISTINCT(
                "com.amazonaws.sqs#BatchEntryIdsNotDistinct", "AWS.SimpleQueueService.BatchEntryIdsNotDistinct", 400),
        INVALID_ENTRY_ID("com.amazonaws.sqs#InvalidBatchEntryId", "AWS.SimpleQueueService.InvalidBatchEntryId", 400),
        BATCH_TOO_LONG("com.amazonaws.sqs#BatchRequestTooLong", "AWS.SimpleQueueService.BatchRequestTooLong", 400),
        INVALID_CONTENTS("com.amazonaws.sqs#InvalidMessageContents", "InvalidMessageContents", 400),
        INVALID_ATTRIBUTE_NAME("com.amazonaws.sqs#InvalidAttributeName", "InvalidAttributeName", 400),
        INVALID_ATTRIBUTE_VALUE("com.amazonaws.sqs#InvalidAttributeValue", "InvalidAttributeValue", 400),
        QUEUE_NAME_EXISTS("com.amazonaws.sqs#QueueNameExists", "QueueAlreadyExists", 400),
        PURGE_IN_PROGRESS("com.amazonaws.sqs#PurgeQueueInProgress", "AWS.SimpleQueueService.PurgeQueueInProgress", 403),
        UNSUPPORTED_OPERATION(
                "com.amazonaws.sqs#UnsupportedOperation", "AWS.SimpleQueueService.UnsupportedOperation", 400),
        RESOURCE_NOT_FOUND("com.amazonaws.sqs#ResourceNotFoundException", "ResourceNotFoundException", 404),
        OVER_LIMIT("com.amazonaws.sqs#OverLimit", "OverLimit", 403),
        INVALID_PARAMETER_VALUE(
                "com.amazon.coral.service#InvalidParameterValueException", "InvalidParameterValue", 400),
        MISSING_PARAMETER("com.amazon.coral.service#MissingRequiredParameterException", "MissingParameter", 400),
        SERIALIZATION("com.amazon.coral.service#SerializationException", "SerializationException", 400),
        UNKNOWN_OPERATION("com.amazon.coral.service#UnknownOperationException", "UnknownOperationException", 404),
        /** Query protocol only. */
        MISSING_ACTION("com.amazon.coral.service#MissingActionException", "MissingAction", 400),
        /** Query protocol only. */
        MALFORMED_QUERY("com.amazon.coral.service#MalformedQueryStringException", "MalformedQueryString", 400),
        TOO_LARGE("com.amazon.coral.service#RequestEntityTooLargeException", "RequestEntityTooLarge", 413),
        HEADERS_TOO_LARGE("com.amazon.coral.service#RequestEntityTooLargeException", "RequestEntityTooLarge", 431),
        TIMEOUT("com.amazon.coral.service#RequestTimeoutException", "RequestTimeout", 408),
        ACCESS_DENIED("com.amazon.coral.service#AccessDeniedException", "AccessDenied", 403),
        MISSING_TOKEN(
                "com.amazon.coral.service#MissingAuthenticationTokenException", "MissingAuthenticationToken", 403),
        INCOMPLETE_SIGNATURE("com.amazon.coral.service#IncompleteSignatureException", "IncompleteSignature", 403),
        UNKNOWN_CLIENT("com.amazon.coral.service#UnrecognizedClientException", "InvalidClientTokenId", 403),
        INVALID_SIGNATURE("com.amazon.coral.service#InvalidSignatureException", "SignatureDoesNotMatch", 403),
        EXPIRED("com.amazon.coral.service#RequestExpired", "RequestExpired", 403),
        /** Every SDK retries it. */
        UNAVAILABLE("com.amazon.coral.service#ServiceUnavailableException", "ServiceUnavailable", 503),
        INTERNAL("com.amazon.coral.service#InternalFailure", "InternalFailure", 500);

        private final String type;
        private final String code;
        private final int status;

        SqsError(String type, String code, int status) {
            this.type = type;
            this.code = code;
            this.status = status;
        }

        String type() {
            return type;
        }

        /** The code of the Query protocol, which batch entries have too. */
        public String code() {
            return code;
        }

        int status() {
            return status;
        }

        public boolean senderFault() {
            return status < 500;
        }
    }

    public SqsFailure(SqsError kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public static SqsFailure noSuchQueue() {
        return noSuchQueue(Optional.empty());
    }

    /** @param meant the queue that the client probably meant */
    static SqsFailure noSuchQueue(Optional<String> meant) {
        return new SqsFailure(
                SqsError.QUEUE_DOES_NOT_EXIST,
                "The specified queue does not exist."
                        + meant.map(name -> " Did you mean '" + name + "'?").orElse(""));
    }

    public static SqsFailure missing(String parameter) {
        return new SqsFailure(SqsError.MISSING_PARAMETER, "The request must contain the parameter " + parameter + ".");
    }

    public static SqsFailure invalidValue(String value, String parameter, String reason) {
        return new SqsFailure(
                SqsError.INVALID_PARAMETER_VALUE,
                "Value " + shown(value) + " for parameter " + parameter + " is invalid. Reason: " + reason);
    }

    public static SqsFailure unknownAttribute(String name) {
        return new SqsFailure(SqsError.INVALID_ATTRIBUTE_NAME, "Unknown Attribute " + shown(name) + ".");
    }

    /** @param reason AWS' own text where it is known; may be empty */
    public static SqsFailure invalidAttribute(String name, String reason) {
        return new SqsFailure(
                SqsError.INVALID_ATTRIBUTE_VALUE,
                "Invalid value for the parameter " + name + "." + (reason.isEmpty() ? "" : " Reason: " + reason));
    }

    public static SqsFailure unsupported(String message) {
        return new SqsFailure(SqsError.UNSUPPORTED_OPERATION, message);
    }

    public static SqsFailure invalidHandle(String handle) {
        return new SqsFailure(
                SqsError.RECEIPT_HANDLE_IS_INVALID,
                "The input receipt handle \"" + shown(handle) + "\" is not a valid receipt handle.");
    }

    /** Returns the client's own text, as AWS does, but not megabytes of it. */
    public static String shown(String text) {
        return text.length() <= 1_024 ? text : text.substring(0, 1_024) + "…";
    }

    public SqsError kind() {
        return kind;
    }

    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
