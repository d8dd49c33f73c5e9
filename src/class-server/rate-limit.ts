/**
 * Creates a token bucket for each client. The returned function takes a token if there is one, and says whether it did.
 */
export function createRateLimit(burst: number, perSecond: number): (client: string) => boolean {
  const buckets = new Map<string, { readonly tokens: number; readonly at: number }>();
  return (client) => {
    const now = performance.now();
    const { tokens, at } = buckets.get(client) ?? { tokens: burst, at: now };
    const left = Math.min(burst, tokens + ((now - at) / 1000) * perSecond);
    if (left < 1) return false;
    buckets.set(client, { tokens: left - 1, at: now });
    return true;
  };
}
