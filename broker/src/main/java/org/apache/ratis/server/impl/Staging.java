package org.apache.ratis.server.impl;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.NullMarked;

/** The phase in which a leader copies the log to a node that is not a member yet. The class alone is null-marked. */
@NullMarked
public final class Staging {

    private Staging() {}

    /** Ends the phase as its timeout does, and leaves the members as they are. Does nothing outside of it. */
    public static void giveUp(RaftServer.Division server) {
        RaftServerImpl member = (RaftServerImpl) server;
        synchronized (member) {
            member.getRole()
                    .getLeaderState()
                    .filter(LeaderStateImpl::inStagingState)
                    .ifPresent(Staging::fail);
        }
    }

    private static void fail(LeaderStateImpl leader) {
        try {
            Field field = LeaderStateImpl.class.getDeclaredField("stagingState");
            field.setAccessible(true);
            Class<?> progress = Class.forName(LeaderStateImpl.class.getName() + "$BootStrapProgress");
            Method fail = field.getType().getDeclaredMethod("fail", progress);
            fail.setAccessible(true);
            fail.invoke(
                    field.get(leader),
                    Arrays.stream(progress.getEnumConstants())
                            .filter(constant -> constant.toString().equals("NOPROGRESS"))
                            .findFirst()
                            .orElseThrow());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("expected the staging state of Ratis 3.3.0", e);
        }
    }
}
