/** Settings once had a single `allTools` flag instead of a list of the open drawers. */
export const upgradeSettings = (
  saved: Readonly<Record<string, unknown>>,
  allDrawers: readonly string[],
): Readonly<Record<string, unknown>> => (saved.allTools === true ? { drawers: allDrawers, ...saved } : saved);
