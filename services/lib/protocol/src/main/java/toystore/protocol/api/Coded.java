package toystore.protocol.api;

import java.util.Optional;
import java.util.stream.Stream;

/** An enum whose constants are stored as numbers in Raft logs and H2 files. */
public interface Coded {
  /** Returns the number under which this constant is stored. It must never change. */
  int code();

  /** Returns the constant of the enum with this number, or empty if there is none. */
  static <T> Optional<T> of(Class<T> type, int code) {
    return Stream.of(type.getEnumConstants()).filter(c -> ((Coded) c).code() == code).findFirst();
  }
}
