/** Bit sequences, most significant bit first. Numbers are integers in [0, 2^53). */

/** The maximum bit length of a number. A longer one means that the input is damaged. */
const BITS_MAX = 53;

export class BitWriter {
  private readonly bytes: number[] = [];
  private free = 0;

  bit(value: boolean): void {
    if (this.free === 0) {
      this.bytes.push(0);
      this.free = 8;
    }
    this.free--;
    if (value) this.bytes[this.bytes.length - 1] |= 1 << this.free;
  }

  /** Writes the lowest `width` bits of a number. */
  bits(value: number, width: number): void {
    for (let i = width - 1; i >= 0; i--) this.bit(Math.floor(value / 2 ** i) % 2 === 1);
  }

  /** Exponential-Golomb code of order k: short for numbers up to about 2^k, two more bits for each doubling beyond. */
  golomb(value: number, k: number): void {
    const shifted = value + 2 ** k;
    const width = bitLength(shifted) - 1;
    for (let i = k; i < width; i++) this.bit(true);
    this.bit(false);
    this.bits(shifted, width);
  }

  /** Returns the bytes, with the last one padded with zeros. */
  end(): number[] {
    this.free = 0;
    return this.bytes;
  }
}

/** Number of bits that `BitWriter.golomb` writes. */
export function golombLength(value: number, k: number): number {
  return 2 * bitLength(value + 2 ** k) - 1 - k;
}

/** Why a link can't be read. `newer` means that it uses a feature that this version doesn't know. */
type LinkFault = 'damaged' | 'newer';

/** Reads what BitWriter wrote. Instead of throwing past the end, it reads zeros and sets `fault`. */
export class BitReader {
  fault: LinkFault | null = null;
  private position = 0;
  private readonly bytes: readonly number[];

  constructor(bytes: readonly number[]) {
    this.bytes = bytes;
  }

  bit(): boolean {
    const { position, bytes } = this;
    if (position >= bytes.length * 8) {
      this.fail('damaged');
      return false;
    }
    this.position++;
    return ((bytes[position >> 3] >> (7 - (position & 7))) & 1) === 1;
  }

  bits(width: number): number {
    let value = 0;
    for (let i = 0; i < width; i++) value = value * 2 + (this.bit() ? 1 : 0);
    return value;
  }

  golomb(k: number): number {
    let width = k;
    while (this.bit()) width++;
    if (width >= BITS_MAX) {
      this.fail('damaged');
      return 0;
    }
    return this.bits(width) + 2 ** width - 2 ** k;
  }

  /** Records an error. Only the first one is kept, because later ones follow from it. */
  fail(fault: LinkFault): void {
    this.fault ??= fault;
  }

  /** Checks that only the padding of the last byte follows. */
  end(): void {
    const left = this.bytes.length * 8 - this.position;
    if (left >= 8 || this.bits(left) !== 0) this.fail('damaged');
  }
}

function bitLength(value: number): number {
  const high = Math.floor(value / 2 ** 32);
  return high > 0 ? 64 - Math.clz32(high) : 32 - Math.clz32(value);
}
