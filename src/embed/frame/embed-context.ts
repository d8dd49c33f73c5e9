import { createContext, useContext, useSyncExternalStore } from 'react';
import { subscribeToNothing } from '../../ui/useStoreSelector';
import type { EmbedModel, EmbedState } from './embed-model';

const EmbedContext = createContext<EmbedModel | null>(null);

export const EmbedModelProvider = EmbedContext.Provider;

export function useEmbedModel(): EmbedModel {
  const embed = useContext(EmbedContext);
  if (embed === null) throw new Error('There is no EmbedModelProvider above this component.');
  return embed;
}

/** Selects part of the embed's state. The selector must return a primitive or a stable reference. */
export function useEmbedState<Part>(select: (state: EmbedState) => Part): Part {
  const embed = useEmbedModel();
  return useSyncExternalStore(embed.subscribe, () => select(embed.state()));
}

const NONE = { index: 0, goal: null };

/** The step player's current step and target, or the starting position if there's no player. */
export function useChapterPosition() {
  const player = useEmbedState((state) => state.player);
  return useSyncExternalStore(player?.subscribe ?? subscribeToNothing, player?.position ?? (() => NONE));
}
