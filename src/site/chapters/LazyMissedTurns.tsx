export const LazyMissedTurns = (_: { readonly tour: string }) => null;
