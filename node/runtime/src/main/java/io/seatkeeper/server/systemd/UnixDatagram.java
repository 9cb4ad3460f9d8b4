package io.seatkeeper.server.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;

/**
 * Sends to Unix datagram sockets, which Java does not support, through the C library's {@code
 * socket}, {@code sendto} and {@code close} with Linux constants.
 */
final class UnixDatagram {
  private static final int AF_UNIX = 1;
  private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
  private static final int MSG_NOSIGNAL_DONTWAIT = 0x4000 | 0x40;

  /** A {@code sockaddr_un}: two bytes for the family, then the path. */
  private static final int FAMILY_BYTES = 2;

  private static final int MAX_PATH_BYTES = 108;

  private static final Linker LINKER = Linker.nativeLinker();
  private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
  private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO_OF =
      CALL_STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
  private static final MethodHandle SOCKET =
      nativeFunction(
          "socket",
          FunctionDescriptor.of(
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT));
  private static final MethodHandle SENDTO =
      nativeFunction(
          "sendto",
          FunctionDescriptor.of(
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_INT));
  private static final MethodHandle CLOSE =
      nativeFunction("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  private UnixDatagram() {}

  /** The launcher and the container enable native access. */
  @SuppressWarnings("restricted")
  private static MethodHandle nativeFunction(String name, FunctionDescriptor descriptor) {
    return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), descriptor, ERRNO);
  }

  /**
   * Sends one message without blocking. A path that begins with {@code @} is in the abstract
   * namespace.
   */
  static void send(String path, String message) throws IOException {
    byte[] name = path.getBytes(UTF_8);
    boolean isAbstract = path.startsWith("@");
    if (name.length == 0 || name.length >= MAX_PATH_BYTES) {
      throw new IOException("'" + path + "' is not a valid socket path");
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(CALL_STATE);
      MemorySegment address = arena.allocate(FAMILY_BYTES + MAX_PATH_BYTES, 2);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
      MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, FAMILY_BYTES, name.length);
      if (isAbstract) {
        address.set(ValueLayout.JAVA_BYTE, FAMILY_BYTES, (byte) 0);
      }
      int addressBytes = FAMILY_BYTES + name.length + (isAbstract ? 0 : 1);
      byte[] bytes = message.getBytes(UTF_8);
      MemorySegment content = arena.allocate(Math.max(1, bytes.length));
      MemorySegment.copy(bytes, 0, content, ValueLayout.JAVA_BYTE, 0, bytes.length);
      int descriptor = (int) SOCKET.invokeExact(state, AF_UNIX, SOCK_DGRAM_CLOEXEC, 0);
      if (descriptor < 0) {
        throw new IOException("cannot create a socket: error " + (int) ERRNO_OF.get(state, 0L));
      }
      long sentBytes =
          (long)
              SENDTO.invokeExact(
                  state,
                  descriptor,
                  content,
                  (long) bytes.length,
                  MSG_NOSIGNAL_DONTWAIT,
                  address,
                  addressBytes);
      int error = (int) ERRNO_OF.get(state, 0L);
      int _ = (int) CLOSE.invokeExact(state, descriptor);
      if (sentBytes != bytes.length) {
        throw new IOException("'" + path + "' did not accept the message: error " + error);
      }
    } catch (IOException | RuntimeException | Error e) {
      throw e;
    } catch (Throwable impossible) {
      throw new IllegalStateException("the C library threw", impossible);
    }
  }
}
