/** Texts in which any key may be missing: `export const tourTexts: Translation<typeof en> = { … }`. */
export type Translation<Words> = Words extends string | readonly unknown[] | ((...values: never[]) => unknown)
  ? Words
  : { readonly [Key in keyof Words]?: Translation<Words[Key]> };

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function overlay(below: unknown, above: unknown): unknown {
  if (below === above || !isRecord(below) || !isRecord(above)) return above ?? below;
  return {
    ...below,
    ...Object.fromEntries(Object.entries(above).map(([key, value]) => [key, overlay(below[key], value)])),
  };
}

/** Merges layers of texts key by key, with later layers winning. Strings, functions, and arrays are replaced whole. */
export const overlayTexts = <Words>(base: Words | undefined, ...layers: readonly unknown[]): Words =>
  layers.reduce(overlay, base) as Words;
