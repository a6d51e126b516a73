package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.GroupCache;
import dev.penstock.broker.features.groups.api.ReceiveResponses;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.broker.protocols.sqs.SqsDefaults;
import dev.penstock.broker.protocols.sqs.SqsForm;
import java.util.ArrayList;
import java.util.List;

/** The SQS view's part of the table of routes. Stateless. */
public final class SqsRoutes {

    private static final ErrorForm FORM = new SqsForm();

    private SqsRoutes() {}

    public static List<Route> of(
            GroupService groups,
            GroupCache groupCache,
            ReaderPool readers,
            ReceiveResponses responses,
            MessageSender sender,
            QueueRefusals refusals,
            SqsDefaults settings) {
        Queues queues = new Queues(groupCache, groups, readers, settings);
        List<Route> routes = new ArrayList<>(messages(queues, groups, responses));
        routes.addAll(sending(queues, sender));
        routes.addAll(queues(queues, groups, readers, settings));
        routes.addAll(permissions(new QueuePermissions(queues, groups)));
        routes.addAll(moves(new MoveTasks(queues, groups, readers)));
        return routes.stream()
                .map(route -> route.explainedBy(explanation(route, refusals)))
                .toList();
    }

    private static Route.Explanation explanation(Route route, QueueRefusals refusals) {
        return switch (route.name()) {
            case "AmazonSQS.CreateQueue" -> refusals::ofCreation;
            case "AmazonSQS.SendMessage", "AmazonSQS.SendMessageBatch" -> refusals::ofSend;
            default -> refusals::ofName;
        };
    }

    private static List<Route> messages(Queues queues, GroupService groups, ReceiveResponses responses) {
        ReceiveMessage receive = new ReceiveMessage(queues, groups, responses);
        return List.of(
                consumer("ReceiveMessage", queues.guarded(receive), Repeat.WITH_ATTEMPT)
                        .waiting(receive::waitMillis),
                consumer("DeleteMessage", queues.guarded(new DeleteMessage(queues, groups)), Repeat.SAFE),
                consumer("DeleteMessageBatch", queues.guarded(new DeleteMessageBatch(queues, groups)), Repeat.SAFE)
                        .withBatchBody(),
                // A timeout of 0 releases the message: a repetition could change another consumer's lease.
                consumer(
                        "ChangeMessageVisibility",
                        queues.guarded(new ChangeMessageVisibility(queues, groups)),
                        Repeat.NEVER),
                consumer(
                                "ChangeMessageVisibilityBatch",
                                queues.guarded(new ChangeMessageVisibilityBatch(queues, groups)),
                                Repeat.NEVER)
                        .withBatchBody());
    }

    /** Sent twice it is there twice: only the client may repeat it. */
    private static List<Route> sending(Queues queues, MessageSender sender) {
        return List.of(
                operation("SendMessage", QueueAccess.send(), new SendMessage(queues, sender), Repeat.NEVER)
                        .withBatchBody(),
                operation("SendMessageBatch", QueueAccess.send(), new SendMessageBatch(queues, sender), Repeat.NEVER)
                        .withBatchBody());
    }

    private static List<Route> queues(Queues queues, GroupService groups, ReaderPool readers, SqsDefaults settings) {
        return List.of(
                operation("GetQueueUrl", QueueAccess.seeNamed(), new GetQueueUrl(queues), Repeat.SAFE),
                operation("ListQueues", QueueAccess.list(), new ListQueues(queues, groups, readers), Repeat.SAFE),
                operation("GetQueueAttributes", QueueAccess.see(), new GetQueueAttributes(queues), Repeat.SAFE),
                operation("ListQueueTags", QueueAccess.consume().orView(), new ListQueueTags(queues), Repeat.SAFE),
                operation(
                        "ListDeadLetterSourceQueues",
                        QueueAccess.consume().orView(),
                        new ListDeadLetterSourceQueues(queues),
                        Repeat.SAFE),
                operator("SetQueueAttributes", new SetQueueAttributes(queues, groups), Repeat.SAFE),
                operator("TagQueue", new TagQueue(queues, groups), Repeat.SAFE),
                operator("UntagQueue", new UntagQueue(queues, groups), Repeat.SAFE),
                operator("CreateQueue", new CreateQueue(queues, groups, settings.defaultStream()), Repeat.SAFE),
                operator("DeleteQueue", new DeleteQueue(queues, groups), Repeat.NEVER),
                // Repeated, it would take what came in between.
                operator("PurgeQueue", new PurgeQueue(queues, groups, settings.purgeIntervalMillis()), Repeat.NEVER));
    }

    private static List<Route> permissions(QueuePermissions permissions) {
        return List.of(
                // Repeated after it was done, it would find its own label.
                operator("AddPermission", permissions::add, Repeat.NEVER),
                operator("RemovePermission", permissions::remove, Repeat.NEVER));
    }

    private static List<Route> moves(MoveTasks moves) {
        return List.of(
                // Repeated after it was done, it would find itself running.
                operator("StartMessageMoveTask", moves::start, Repeat.NEVER),
                operation("ListMessageMoveTasks", Access.admin().orView(), moves::list, Repeat.SAFE),
                operator("CancelMessageMoveTask", moves::cancel, Repeat.NEVER));
    }

    private static Route consumer(String name, RouteHandler handler, Repeat repeat) {
        return operation(name, QueueAccess.consume(), handler, repeat);
    }

    /** Operations that change queues need the scope {@code admin}, as those that change groups. */
    private static Route operator(String name, RouteHandler handler, Repeat repeat) {
        return operation(name, Access.admin(), handler, repeat);
    }

    private static Route operation(String name, Access access, RouteHandler handler, Repeat repeat) {
        return Route.operation("AmazonSQS." + name, access, FORM, handler).onLeader(repeat);
    }
}
