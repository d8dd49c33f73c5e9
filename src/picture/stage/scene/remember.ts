const LIMIT = 80;

const memories = new WeakMap<object, Map<string, unknown>>();

/**
 * Caches a computation that's too slow to repeat in every frame, such as a layout or an earlier state of the cluster.
 *
 * @param key identifies everything that `compute` depends on, apart from `owner`
 */
export function remember<Value>(owner: object, key: string, compute: () => Value): Value {
  const memory = memories.get(owner) ?? new Map<string, unknown>();
  memories.set(owner, memory);
  const value = memory.has(key) ? (memory.get(key) as Value) : compute();
  // A map keeps insertion order, so reinserting each key leaves the least recently used one first.
  memory.delete(key);
  memory.set(key, value);
  if (memory.size > LIMIT) memory.delete(memory.keys().next().value as string);
  return value;
}
