/**
 * An adaptive binary arithmetic coder, which compresses better the more the parts of its input resemble each other. It
 * predicts each bit from earlier bits in the same context. It uses only integer arithmetic, so every JavaScript engine
 * gets the same result.
 */
import { BitReader, BitWriter } from './bit-stream';

const TOP = 2 ** 32;
const BYTE = 2 ** 24;
/** The number of kinds of fields. The lower half is for fixed-width fields, and the upper half for Golomb codes. */
const KINDS = 128;
/** Number of bytes read in advance. */
const LOOKAHEAD_BYTES = 4;
/** Number of separate contexts. */
const PLACES = 16;
/**
 * The limit for `path`, which holds a 1 followed by the bits since the context was entered. Longer paths share one
 * prediction.
 */
const PATH_MAX = 2 ** 44;
const COUNT_MAX = 255;
/** Weight of the statistics for exactly this position, relative to those for the kind of field. */
const WEIGHT = 4;
/** Initial count of each bit, so that both start equally likely. */
const PRIOR = 2;
/** In a fixed-width field that's wider than LARGE bits, only the first LEARNED bits are predicted. */
const LARGE = 6;
const LEARNED = 2;

/** How often a bit was 0 and 1. */
type BitCounts = [zeros: number, ones: number];

/** The bit statistics, which the encoder and the decoder update identically. */
class Odds {
  private readonly known = new Map<number, BitCounts>();
  private place = 0;
  private path = 1;
  private kind = 0;
  private step = 1;
  private readonly seen: [BitCounts, BitCounts] = [
    [0, 0],
    [0, 0],
  ];

  /** Predicts the following bits from earlier ones in context `place`, which is from 0 to 15. */
  enter(place: number): void {
    this.place = place;
    this.path = 1;
    this.field(0);
  }

  /** Predicts the following bits from earlier fields of this `kind`, which is from 0 to 127. */
  field(kind: number): void {
    this.kind = kind;
    this.step = 1;
  }

  /** How much of the range to assign to a 0 bit. */
  split(range: number): number {
    if (this.isEven()) return Math.floor(range / 2);
    const here = this.countsOf(this.path * PLACES + this.place);
    const like = this.countsOf(-this.step * KINDS - this.kind);
    this.seen[0] = here;
    this.seen[1] = like;
    const zeros = WEIGHT * here[0] + like[0] + PRIOR;
    const ones = WEIGHT * here[1] + like[1] + PRIOR;
    return Math.floor((range * zeros) / (zeros + ones));
  }

  learn(bit: 0 | 1): void {
    if (!this.isEven()) this.count(bit);
    this.path = Math.min(PATH_MAX, 2 * this.path + bit);
    this.step = Math.min(PATH_MAX, 2 * this.step + bit);
  }

  /** Whether to treat 0 and 1 as equally likely, because the low bits of large numbers are unpredictable. */
  private isEven(): boolean {
    return this.kind > LARGE && this.kind < KINDS / 2 && this.step >= 2 ** LEARNED;
  }

  private count(bit: 0 | 1): void {
    for (const counts of this.seen) {
      counts[bit]++;
      if (counts[bit] > COUNT_MAX) for (const i of [0, 1] as const) counts[i] = (counts[i] + 1) >> 1;
    }
  }

  private countsOf(key: number): BitCounts {
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const fresh: BitCounts = [0, 0];
    this.known.set(key, fresh);
    return fresh;
  }
}

export class ArithmeticEncoder extends BitWriter {
  private readonly odds = new Odds();
  private readonly out: number[] = [];
  /** The output will lie in [low, high]. */
  private low = 0;
  private high = TOP - 1;

  enter(place: number): void {
    this.odds.enter(place);
  }

  override bit(value: boolean): void {
    const end = this.low + this.odds.split(this.high - this.low);
    if (value) this.low = end + 1;
    else this.high = end;
    this.odds.learn(value ? 1 : 0);
    while (firstByte(this.low) === firstByte(this.high)) {
      this.out.push(firstByte(this.low));
      this.low = withoutFirst(this.low);
      this.high = withoutFirst(this.high) + 255;
    }
  }

  override bits(value: number, width: number): void {
    this.odds.field(width);
    super.bits(value, width);
  }

  override golomb(value: number, k: number): void {
    this.odds.field(KINDS / 2 + k);
    super.golomb(value, k);
  }

  /** Returns the output, which ends with the fewest bytes that select [low, high] when followed by zeros. */
  override end(): number[] {
    let unit = TOP;
    while (Math.ceil(this.low / unit) * unit > this.high) unit /= 256;
    const value = Math.ceil(this.low / unit) * unit;
    for (let rest = value; unit < TOP; unit *= 256) {
      this.out.push(firstByte(rest));
      rest = withoutFirst(rest);
    }
    return this.out;
  }
}

/** Reads what ArithmeticEncoder wrote. Instead of throwing past the end, it reads zeros and sets `fault`. */
export class ArithmeticDecoder extends BitReader {
  private readonly odds = new Odds();
  private low = 0;
  private high = TOP - 1;
  private value = 0;
  private consumed = 0;
  private readonly text: readonly number[];

  constructor(bytes: readonly number[]) {
    super(bytes);
    this.text = bytes;
    for (let i = 0; i < LOOKAHEAD_BYTES; i++) this.take();
  }

  enter(place: number): void {
    this.odds.enter(place);
  }

  override bit(): boolean {
    if (this.fault !== null) return false;
    const end = this.low + this.odds.split(this.high - this.low);
    const value = this.value > end;
    if (value) this.low = end + 1;
    else this.high = end;
    this.odds.learn(value ? 1 : 0);
    while (firstByte(this.low) === firstByte(this.high)) {
      this.low = withoutFirst(this.low);
      this.high = withoutFirst(this.high) + 255;
      this.take();
    }
    return value;
  }

  override bits(width: number): number {
    this.odds.field(width);
    return super.bits(width);
  }

  override golomb(k: number): number {
    this.odds.field(KINDS / 2 + k);
    return super.golomb(k);
  }

  /** Checks that nothing follows. */
  override end(): void {
    if (this.consumed < this.text.length) this.fail('damaged');
  }

  private take(): void {
    if (this.consumed >= this.text.length + LOOKAHEAD_BYTES) this.fail('damaged');
    this.value = withoutFirst(this.value) + (this.text[this.consumed++] ?? 0);
  }
}

const firstByte = (word: number): number => Math.floor(word / BYTE);
const withoutFirst = (word: number): number => (word % BYTE) * 256;
