package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.GroupActivity;
import dev.penstock.broker.engine.delivery.MessageCounts;
import dev.penstock.broker.features.groups.stats.Sampler;
import java.io.IOException;
import java.time.Instant;

/** Writes the member {@code activity} of a group's description. Thread-safe. */
record ActivityMember(Activities activities, Sampler sampler) {

    void write(JsonGenerator out, String group) throws IOException {
        GroupActivity activity = activities.of(group);
        MessageCounts counts = activity.counts();
        long lastReceive = activity.lastReceiveWallMillis();
        out.writeObjectFieldStart("activity");
        out.writeStringField(
                "since", Instant.ofEpochMilli(activities.sinceWallMillis()).toString());
        out.writeNumberField("delivered", counts.delivered());
        out.writeNumberField("acknowledged", counts.acknowledged());
        out.writeNumberField("redelivered", counts.redelivered());
        out.writeNumberField("dead", counts.dead());
        out.writeFieldName("acknowledged_per_second");
        StatsApi.writeFigure(out, sampler.acknowledgedPerSecond(group).orElse(Float.NaN));
        out.writeStringField(
                "last_receive_at",
                lastReceive == 0 ? null : Instant.ofEpochMilli(lastReceive).toString());
        out.writeNumberField("waiting_receives", activity.waitingReceives());
        out.writeEndObject();
    }
}
