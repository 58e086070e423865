package io.gofka.log.segment;

/**
 * A worker's verification of some bytes of a segment. It has an identity, since another
 * verification of the same bytes may begin at the same time.
 */
public final class Verification {
  final VerifiedRanges.Range range;

  Verification(VerifiedRanges.Range range) {
    this.range = range;
  }
}
