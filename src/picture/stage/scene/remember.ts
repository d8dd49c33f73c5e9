const LIMIT = 80;

const memories = new WeakMap<object, Map<string, unknown>>();

/**
 * Computes something once, for what takes longer than a frame: a layout, or an earlier state of the cluster.
 *
 * @param key names all that `compute` depends on, besides its owner
 */
export function remember<Value>(owner: object, key: string, compute: () => Value): Value {
  const memory = memories.get(owner) ?? new Map<string, unknown>();
  memories.set(owner, memory);
  const value = memory.has(key) ? (memory.get(key) as Value) : compute();
  // A map keeps its order, so the one that was used longest ago comes first.
  memory.delete(key);
  memory.set(key, value);
  const [oldest] = memory.keys();
  if (memory.size > LIMIT) memory.delete(oldest);
  return value;
}
