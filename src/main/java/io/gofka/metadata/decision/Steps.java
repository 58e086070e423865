package io.gofka.metadata.decision;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;

/**
 * A decision in several steps, because it is too large for one entry or its parts must take effect
 * one after the other. Each step is proposed before the next one is requested; other commands may
 * be decided in between. If the active controller fails in between, the command gets no reply and
 * may be sent again; therefore every step must be repeatable.
 *
 * @param <R> the reply
 */
public interface Steps<R> {
  /**
   * @param records of this step; may be empty
   * @param last whether this is the last step, with the {@code reply}
   */
  record Step<R>(List<MetadataRecord> records, boolean last, R reply) {
    static <R> Step<R> more(List<MetadataRecord> records) {
      return new Step<>(records, false, null);
    }

    public static <R> Step<R> last(List<MetadataRecord> records, R reply) {
      return new Step<>(records, true, reply);
    }
  }

  /**
   * @param image that includes all proposed records
   * @param index of the entry that will have the step's records
   * @throws io.gofka.common.ApiException when the command fails
   */
  Step<R> next(ClusterImage image, long index);
}
