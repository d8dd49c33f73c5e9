/**
 * Arbitrary text from all of Unicode. fast-check's `binary` unit isn't used, because it takes a second to initialize.
 */
import * as fc from 'fast-check';

const unit = fc
  .oneof(fc.integer({ min: 0, max: 0xd7ff }), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map((code) => String.fromCodePoint(code));

export const arbitraryText = (maxLength?: number): fc.Arbitrary<string> => fc.string({ unit, maxLength });
