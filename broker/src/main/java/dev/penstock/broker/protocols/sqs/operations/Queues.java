package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.ReceiptRule;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupService.Tags;
import dev.penstock.broker.features.groups.QueueNames;
import dev.penstock.broker.features.groups.api.GroupCache;
import dev.penstock.broker.features.groups.api.RedriveAllowPolicy;
import dev.penstock.broker.http.PublicAddress;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.broker.protocols.sqs.SqsDefaults;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.attributes.QueueAttributes;
import dev.penstock.broker.protocols.sqs.attributes.RedrivePolicy;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Queues as views of groups, by the rules of {@link QueueNames}. Thread-safe. */
final class Queues {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}\\.fifo");

    private final GroupCache groupCache;
    private final GroupService groups;
    private final ReaderPool readers;
    private final SqsDefaults settings;

    Queues(GroupCache groupCache, GroupService groups, ReaderPool readers, SqsDefaults settings) {
        this.groupCache = groupCache;
        this.groups = groups;
        this.readers = readers;
        this.settings = settings;
    }

    /** @param name by which the request has named the queue */
    record Queue(String name, GroupCache.CachedGroup group) {
        /** Under its plain name an ordered group looks like a standard queue. */
        boolean fifo() {
            return GroupName.isFifo(name);
        }

        ReceiptRule receiptRule() {
            return fifo() ? ReceiptRule.FIFO_QUEUE : ReceiptRule.STANDARD_QUEUE;
        }
    }

    static String nameOf(String group, boolean fifo) {
        return GroupName.queueOf(group, fifo);
    }

    /** The queue that the request's QueueUrl names. */
    CompletableFuture<Queue> ofUrl(SqsInput input) {
        return named(lastSegment(input.requiredText("QueueUrl")));
    }

    /** Guards a handler of the messages of the queue that the request's QueueUrl names: see {@link WebhookGuard}. */
    RouteHandler guarded(RouteHandler handler) {
        WebhookGuard guard = new WebhookGuard(groups.appliedState());
        return exchange -> find(lastSegment(
                        SqsInput.of(exchange).text("QueueUrl").orElse("")))
                .thenCompose(found -> {
                    found.ifPresent(queue ->
                            guard.check(exchange.identity(), queue.group().name()));
                    return handler.handle(exchange);
                });
    }

    /** Only the last segment of the path counts. Clients may use any scheme, host, account and query. */
    static String lastSegment(String queueUrl) {
        int query = queueUrl.indexOf('?');
        int end = query < 0 ? queueUrl.length() : query;
        while (end > 0 && queueUrl.charAt(end - 1) == '/') {
            end--;
        }
        String url = queueUrl.substring(0, end);
        int scheme = url.indexOf("://");
        String path = scheme < 0 ? url : url.substring(scheme + 3);
        if (scheme >= 0 && path.indexOf('/') < 0) {
            return "";
        }
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The queue's own wait, as far as this node knows it; 0 if it does not. */
    long defaultWaitMillis(SqsInput input) {
        String queueName = lastSegment(input.text("QueueUrl").orElse(""));
        if (!isName(queueName)) {
            return 0;
        }
        for (String group : QueueNames.candidates(queueName)) {
            Optional<GroupCache.CachedGroup> cached =
                    groupCache.lastKnown(group).filter(one -> one.queueNames().contains(queueName));
            if (cached.isPresent()) {
                return cached.get().receiveWaitMillis();
            }
        }
        return 0;
    }

    static boolean isName(String queueName) {
        return NAME.matcher(queueName).matches();
    }

    /** The name of a queue in permissions, whether or not the queue exists; empty if the name is not valid. */
    static Optional<String> groupOf(String queueName) {
        return isName(queueName) ? Optional.of(GroupName.withoutSuffix(queueName)) : Optional.empty();
    }

    /** The name in permissions of the queue in a QueueUrl. */
    static Optional<String> groupOfUrl(String url) {
        return groupOf(lastSegment(url));
    }

    CompletableFuture<Queue> named(String queueName) {
        return find(queueName)
                .thenCompose(found -> found.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> readers.read(() -> none(queueName))));
    }

    /** Refuses with the log index at which the queue did not exist. */
    private Queue none(String queueName) {
        Refused none = new Refused(ErrorCode.UNKNOWN_GROUP, "no group is a queue of that name");
        throw groupOf(queueName)
                .map(group -> none.withLogIndex(groups.describe(group).logIndex()))
                .orElse(none);
    }

    CompletableFuture<Optional<Queue>> find(String queueName) {
        return find(queueName, isName(queueName) ? QueueNames.candidates(queueName) : List.of());
    }

    private CompletableFuture<Optional<Queue>> find(String queueName, List<String> groupNames) {
        if (groupNames.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return groupCache.find(groupNames.get(0)).thenCompose(found -> {
            Optional<Queue> queue = found.filter(cached -> cached.queueNames().contains(queueName))
                    .map(cached -> new Queue(queueName, cached));
            return queue.isPresent()
                    ? CompletableFuture.completedFuture(queue)
                    : find(queueName, groupNames.subList(1, groupNames.size()));
        });
    }

    /** Blocks. */
    private Optional<GroupDescription> described(String queueName) {
        return (isName(queueName) ? QueueNames.candidates(queueName) : List.<String>of())
                .stream()
                        .filter(name -> groups.state(name)
                                .filter(group -> namesOf(group).contains(queueName))
                                .isPresent())
                        .findFirst()
                        .map(groups::describe);
    }

    /** Blocks. */
    private List<String> namesOf(GroupState group) {
        return new QueueNames(groups::state).of(group);
    }

    /**
     * The group that the redrive policy names, which must be a queue of the same kind; empty without a policy.
     *
     * @param policy the attribute's value
     */
    CompletableFuture<Optional<String>> deadLetterGroup(boolean fifo, String stream, String ownGroup, String policy) {
        Optional<RedrivePolicy> wanted = RedrivePolicy.of(policy);
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String name = RedrivePolicy.queueOf(wanted.get().targetArn());
        return readers.read(() -> {
            GroupDescription target = described(name).orElseThrow(() -> RedrivePolicy.noSuchTarget(policy));
            GroupState group = target.group();
            boolean same = GroupName.isFifo(name) == fifo && target.stream().equals(stream);
            if (!same || group.name().equals(ownGroup)) {
                throw RedrivePolicy.otherType(policy);
            }
            if (!RedriveAllowPolicy.allows(target.attributes(), nameOf(ownGroup, fifo))) {
                throw RedrivePolicy.notAllowed(policy);
            }
            return Optional.of(group.name());
        });
    }

    /** Names of the queues whose dead-letter queue this is, sorted, as far as they may be shown. */
    CompletableFuture<List<String>> sourcesOf(Queue queue, Predicate<GroupDescription> shown) {
        return readers.read(() -> groups.list().stream()
                .filter(shown)
                .map(GroupDescription::group)
                .filter(group ->
                        group.config().deadLetterGroup().equals(queue.group().name()))
                .map(this::namesOf)
                .map(names -> queue.fifo() ? names.getLast() : names.getFirst())
                .sorted()
                .toList());
    }

    CompletableFuture<GroupDescription> describe(Queue queue) {
        return readers.read(() -> groups.describe(queue.group().name()));
    }

    CompletableFuture<Tags> tags(Queue queue) {
        return readers.read(() -> groups.tags(queue.group().name()).orElseThrow(SqsFailure::noSuchQueue));
    }

    Map<String, String> attributes(Queue queue, GroupDescription described) {
        Map<String, String> attributes = QueueAttributes.of(queue.fifo(), described, arn(queue.name()));
        GroupConfig config = described.group().config();
        if (!config.deadLetterGroup().isEmpty() && config.maxDeliveries() > 0) {
            String target = arn(nameOf(config.deadLetterGroup(), queue.fifo()));
            attributes.put(RedrivePolicy.NAME, new RedrivePolicy(target, config.maxDeliveries()).text());
        }
        return attributes;
    }

    /** Updates the cached group after a request to this node. */
    void changed(GroupState group) {
        groupCache.changed(group);
    }

    /** Removes the cached group after a request to this node. */
    void deleted(Queue queue) {
        groupCache.forget(queue.group().name());
    }

    String url(Exchange exchange, String queueName) {
        return settings.address().forClientOf(new PublicAddress(exchange.request()).endpoint()) + "/"
                + settings.account() + "/" + queueName;
    }

    String arn(String queueName) {
        return "arn:aws:sqs:" + settings.region() + ":" + settings.account() + ":" + queueName;
    }
}
