package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Response;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A JSON response with gaps for the events that the forwarding node reads from its own log. It only travels between nodes.
 *
 * <p>Its body has the group's id, the number of gaps, the offset and the place of each missing event, and then the JSON.
 *
 * @param places the byte of {@code body} before which each event belongs, in ascending order
 */
public record PartialResponse(int groupId, long[] offsets, int[] places, byte[] body) {

    private static final Headers.Header TYPE = new Headers.Header("Content-Type", "application/vnd.penstock.partial");

    /** @param json has one empty piece in the place of each of the events at {@code offsets} */
    public static Response encode(int groupId, List<Long> offsets, List<byte[]> json) {
        ByteBuffer gaps =
                ByteBuffer.allocate(jsonStart(offsets.size())).putInt(groupId).putInt(offsets.size());
        int place = gaps.capacity();
        int gap = 0;
        for (byte[] piece : json) {
            if (piece.length == 0) {
                gaps.putLong(offsets.get(gap++)).putInt(place);
            }
            place += piece.length;
        }
        List<byte[]> body = new ArrayList<>(List.of(gaps.array()));
        body.addAll(json);
        return Response.of(200, TYPE.value(), body);
    }

    private static int jsonStart(int gaps) {
        return 2 * Integer.BYTES + gaps * (Long.BYTES + Integer.BYTES);
    }

    static boolean isPartial(Response relayed) {
        return relayed.headers().contains(TYPE);
    }

    /** @param relayed has its body in one piece, as it arrives from another node */
    static PartialResponse decode(Response relayed) {
        byte[] body = relayed.body().get(0);
        ByteBuffer gaps = ByteBuffer.wrap(body);
        int groupId = gaps.getInt();
        long[] offsets = new long[gaps.getInt()];
        int[] places = new int[offsets.length];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = gaps.getLong();
            places[i] = gaps.getInt();
        }
        return new PartialResponse(groupId, offsets, places, body);
    }

    /** Returns the response that the leader would have made with these events. */
    Response filled(Response relayed, List<byte[]> events) {
        List<byte[]> json = new ArrayList<>(2 * places.length + 1);
        int from = jsonStart(places.length);
        for (int i = 0; i < places.length; i++) {
            json.add(Arrays.copyOfRange(body, from, places[i]));
            json.add(events.get(i));
            from = places[i];
        }
        json.add(Arrays.copyOfRange(body, from, body.length));
        List<Headers.Header> headers = new ArrayList<>(relayed.headers());
        headers.set(headers.indexOf(TYPE), new Headers.Header(TYPE.name(), Response.JSON));
        return new Response(relayed.status(), headers, json, relayed.sendDeadline());
    }
}
