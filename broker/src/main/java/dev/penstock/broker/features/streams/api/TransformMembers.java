package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.TransformNames;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;

/** Checks a transform against the publication. Stateless. */
public final class TransformMembers {

    private TransformMembers() {}

    /** Refuses a transform that names a table or a column wrongly. The publication should have been read just before. */
    public static void requireNames(FilterCheck check, Transform transform, EventFilter filter, String stream) {
        check.names(transform, filter, FilterMembers.compiled(filter), stream)
                .refusal(TransformNames.Doubt.UNKNOWN)
                .ifPresent(refusal -> {
                    throw HttpFailure.invalid(refusal);
                });
    }
}
