package io.seatkeeper.replication.raft;

import java.lang.reflect.Method;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/** Corrects Ratis's handling of non-voters through two methods that are not public (ADR 0065). */
public final class RatisInternals {
  private static final Method CATCH_UP = findMethod("FollowerInfoImpl", "catchUp");
  private static final Method SET_ROLE =
      findMethod("RaftServerImpl", "setRole", RaftPeerRole.class, Object.class);

  private RatisInternals() {}

  /** Ends the leader's staging of a new member. */
  static void markCaughtUp(FollowerInfo follower) {
    invoke(CATCH_UP, follower);
  }

  /** Lets a listener answer vote requests. Its elections must be paused. */
  public static void makeListenerFollow(RaftServer.Division division) {
    synchronized (division) {
      if (division.getInfo().isListener()) {
        invoke(SET_ROLE, division, RaftPeerRole.FOLLOWER, "a possible promotion");
      }
    }
  }

  private static Method findMethod(String type, String name, Class<?>... parameters) {
    try {
      Method method =
          Class.forName("org.apache.ratis.server.impl." + type).getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This version of Ratis has no " + type + "." + name, e);
    }
  }

  private static void invoke(Method method, Object target, Object... arguments) {
    try {
      method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Could not call " + method, e);
    }
  }
}
