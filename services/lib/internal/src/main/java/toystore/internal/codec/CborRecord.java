package toystore.internal.codec;

import toystore.protocol.api.Added;

/**
 * A record that is encoded as a CBOR array of its fields, in the order of their declaration. A
 * field that has been released must therefore keep its position, and new fields go at the end with
 * {@link Added}.
 *
 * <p>A decoder accepts unknown additional fields if they are null. It refuses an unknown field that
 * has a value. If it skipped the value, a replica would diverge from the other replicas, or a node
 * would execute a different request from the one that was sent.
 *
 * <p>The effect of such a refusal depends on what is decoded. For an entry of the Raft log, the
 * replica halts until it is upgraded. A request gets status 400 and has no effect, which a front
 * end reports as status 503. A page of rows or a backup is rejected.
 */
public interface CborRecord extends CborValue {
  /**
   * Marks an answer that an older node can still use correctly if it ignores the fields that a
   * newer release has added. A decoder skips the fields that it does not know, in this record and
   * in all records nested in it. No request and no entry of the Raft log may contain a lenient
   * record.
   */
  interface Lenient extends CborRecord {}

  @Override
  default void write(CborWriter out) {
    RecordCodec.write(out, this);
  }
}
