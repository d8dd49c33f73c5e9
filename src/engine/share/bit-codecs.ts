/**
 * Converts values to bits and back. Reading never throws and consumes a bounded number of bits. An error sets the
 * reader's `fault`.
 */
import type { BitReader, BitWriter } from './bit-stream';
import { fromUtf8, toUtf8 } from './text-encoding';

export interface BitCodec<T> {
  write(out: BitWriter, value: T): void;
  read(from: BitReader): T;
}

/** A codec for each field, in writing order. */
type FieldCodecs<T> = { readonly [K in keyof T]-?: BitCodec<T[K]> };

export const booleanCodec: BitCodec<boolean> = {
  write: (out, value) => out.bit(value),
  read: (from) => from.bit(),
};

/** Encodes a nonnegative integer, most compactly up to about 2^k. */
export const naturalNumberCodec = (k: number): BitCodec<number> => ({
  write: (out, value) => out.golomb(value, k),
  read: (from) => from.golomb(k),
});

/** Encodes a nonnegative integer. Values below 2^width - 1 take `width` bits. */
export const smallNumberCodec = (width: number): BitCodec<number> => {
  const most = 2 ** width - 1;
  return {
    write(out, value) {
      out.bits(Math.min(value, most), width);
      if (value >= most) out.golomb(value - most, width);
    },
    read(from) {
      const value = from.bits(width);
      return value < most ? value : most + from.golomb(width);
    },
  };
};

/** 32-bit numbers, in as many bytes as needed. */
export const uint32Codec: BitCodec<number> = {
  write(out, value) {
    const bytes = value < 2 ** 8 ? 1 : value < 2 ** 16 ? 2 : value < 2 ** 24 ? 3 : 4;
    out.bits(bytes - 1, 2);
    out.bits(value, bytes * 8);
  },
  read: (from) => from.bits((from.bits(2) + 1) * 8),
};

/** Encodes integers from `low` up, using a codec for nonnegative integers. */
export const offsetCodec = (low: number, codec: BitCodec<number>): BitCodec<number> => ({
  write: (out, value) => codec.write(out, value - low),
  read: (from) => codec.read(from) + low,
});

/** Positive and negative numbers. */
export const signedCodec = (codec: BitCodec<number>): BitCodec<number> => ({
  write(out, value) {
    out.bit(value < 0);
    codec.write(out, Math.abs(value));
  },
  read(from) {
    const negative = from.bit();
    const size = codec.read(from);
    return negative && size !== 0 ? -size : size;
  },
});

/** Durations in microseconds, optimized for whole milliseconds. */
export const durationCodec: BitCodec<number> = {
  write(out, value) {
    const whole = value % 1000 === 0;
    out.bit(whole);
    if (whole) out.golomb(value / 1000, 6);
    else out.golomb(value, 12);
  },
  read: (from) => (from.bit() ? from.golomb(6) * 1000 : from.golomb(12)),
};

/** Encodes a value as its index in a list. Only append to the list, or existing links will break. */
export const enumCodec = <T>(values: readonly T[], width: number): BitCodec<T> => {
  const number = smallNumberCodec(width);
  return {
    write: (out, value) => number.write(out, values.indexOf(value)),
    read(from) {
      const at = number.read(from);
      if (at >= values.length) from.fail('newer');
      return values[at] ?? values[0];
    },
  };
};

export const nullableCodec = <T>(codec: BitCodec<T>): BitCodec<T | null> => ({
  write(out, value) {
    out.bit(value !== null);
    if (value !== null) codec.write(out, value);
  },
  read: (from) => (from.bit() ? codec.read(from) : null),
});

/** Encodes a list of at most `most` values, using `count` for its length. */
export const listCodec = <T>(codec: BitCodec<T>, count: BitCodec<number>, most: number): BitCodec<readonly T[]> => ({
  write(out, values) {
    count.write(out, values.length);
    for (const value of values) codec.write(out, value);
  },
  read(from) {
    const length = count.read(from);
    if (length > most) from.fail('damaged');
    const values: T[] = [];
    while (values.length < length && from.fault === null) values.push(codec.read(from));
    return values;
  },
});

/** Encodes a set of integers from 1 to 30 as a bit mask, so they're read back in ascending order. */
export const numberSetCodec: BitCodec<readonly number[]> = {
  write: (out, members) =>
    out.golomb(
      members.reduce((mask, member) => mask | (1 << (member - 1)), 0),
      5,
    ),
  read(from) {
    const mask = from.golomb(5);
    const members: number[] = [];
    for (let i = 0; i < 30; i++) if (Math.floor(mask / 2 ** i) % 2 === 1) members.push(i + 1);
    return members;
  },
};

/** Encodes a string as UTF-8, allowing enough bytes for `most` characters. */
export const textCodec = (most: number): BitCodec<string> => {
  const bytes = listCodec<number>(
    { write: (out, byte) => out.bits(byte, 8), read: (from) => from.bits(8) },
    naturalNumberCodec(3),
    4 * most,
  );
  return {
    write: (out, value) => bytes.write(out, toUtf8(value)),
    read(from) {
      const value = fromUtf8(bytes.read(from));
      if (value === null) from.fail('damaged');
      return value ?? '';
    },
  };
};

/** Encodes a string. One that's listed in `common` takes only `width` bits. */
export const dictionaryTextCodec = (
  common: readonly string[],
  width: number,
  other: BitCodec<string>,
): BitCodec<string> => ({
  write(out, value) {
    const at = common.indexOf(value);
    out.bits(at < 0 ? common.length : at, width);
    if (at < 0) other.write(out, value);
  },
  read(from) {
    const at = from.bits(width);
    return at < common.length ? common[at] : other.read(from);
  },
});

/** Encodes a string, more compactly if it's a nonnegative integer. */
export const numericTextCodec = (other: BitCodec<string>): BitCodec<string> => ({
  write(out, value) {
    const number = /^(0|[1-9]\d{0,8})$/.test(value);
    out.bit(number);
    if (number) out.golomb(Number(value), 4);
    else other.write(out, value);
  },
  read: (from) => (from.bit() ? String(from.golomb(4)) : other.read(from)),
});

/** Encodes all of an object's fields, in order. */
export const recordCodec = <T extends object>(fields: FieldCodecs<T>): BitCodec<T> => {
  const keys = Object.keys(fields) as (keyof T)[];
  return {
    write(out, value) {
      for (const key of keys) fields[key].write(out, value[key]);
    },
    read: (from) => Object.fromEntries(keys.map((key) => [key, fields[key].read(from)])) as T,
  };
};

/**
 * Encodes only the fields that differ from `base`, after a mask that says which. It's safe to append fields, because
 * old links just don't set them.
 */
export const changedFieldsCodec = <T extends object>(base: T, fields: FieldCodecs<T>): BitCodec<T> => {
  const keys = Object.keys(fields) as (keyof T)[];
  const differs = (value: T, key: keyof T) => JSON.stringify(value[key]) !== JSON.stringify(base[key]);
  return {
    write(out, value) {
      const changed = keys.filter((key) => differs(value, key));
      out.golomb(
        changed.reduce((mask, key) => mask + 2 ** keys.indexOf(key), 0),
        0,
      );
      for (const key of changed) fields[key].write(out, value[key]);
    },
    read(from) {
      const mask = from.golomb(0);
      if (mask >= 2 ** keys.length) from.fail('newer');
      const isChanged = (at: number) => Math.floor(mask / 2 ** at) % 2 === 1;
      const values = keys.map((key, at) => [key, isChanged(at) ? fields[key].read(from) : base[key]]);
      // Omit the optional fields that `base` doesn't have, instead of setting them to undefined.
      return Object.fromEntries(values.filter(([, value]) => value !== undefined)) as T;
    },
  };
};

/** Encodes a union that's discriminated by `type`. Variants are numbered in key order, so only append keys. */
export const unionCodec = <U extends { readonly type: string }>(
  variants: { readonly [T in U['type']]: BitCodec<Omit<Extract<U, { type: T }>, 'type'>> },
  width: number,
): BitCodec<U> => {
  const types = Object.keys(variants) as U['type'][];
  const codecs = variants as Readonly<Record<string, BitCodec<object>>>;
  const tag = enumCodec(types, width);
  return {
    write(out, value) {
      tag.write(out, value.type);
      codecs[value.type].write(out, value);
    },
    read(from) {
      const type = tag.read(from);
      return { type, ...codecs[type].read(from) } as unknown as U;
    },
  };
};
