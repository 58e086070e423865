package io.gofka.log.partition;

import io.gofka.log.Interception;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Counts what is read of segments. */
public final class SegmentReads {
  private long bytes;

  /** The disk as it is, but counted. */
  public Disk of(Disk disk) {
    return Interception.of(
        Disk.class,
        disk,
        (method, arguments, result) -> {
          boolean ofSegment =
              arguments.length > 0 && arguments[0].toString().endsWith(LogFiles.SEGMENT);
          if (ofSegment && method.startsWith("read")) {
            bytes++;
          }
          return ofSegment && result instanceof DiskFile file ? new CountedFile(file) : result;
        });
  }

  private final class CountedFile extends ForwardingFile {
    CountedFile(DiskFile file) {
      super(file);
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      int before = target.position();
      super.read(target, position);
      bytes += target.position() - before;
    }
  }

  /** Since it was asked last. */
  public long take() {
    long taken = bytes;
    bytes = 0;
    return taken;
  }
}
