/** Settings once had a single `allTools` flag instead of a list of the open drawers. Only the timeline is still one. */
export const upgradeSettings = (saved: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> =>
  saved.allTools === true ? { drawers: ['timeline'], ...saved } : saved;
