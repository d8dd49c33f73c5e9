/** The React context that provides the texts. */

import { createContext, createElement, type ReactNode, use, useContext, useMemo, useSyncExternalStore } from 'react';
import type { AnyProtocolTypes } from '../engine/sim';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { coreTexts as english } from './en/core/core-texts';
import type { Language } from './language';
import type { LazyCache } from './lazy-cache';
import { overlayTexts } from './overlay-texts';
import type { LegendMessageExample } from './protocol-text-params';
import { onServerNamesChange, serverNames } from './server-display-names';

const TextsContext = createContext<Texts | null>(null);

interface TextsProviderProps {
  readonly value: Texts;
  readonly children?: ReactNode;
}

/** Gives the texts to everything below it: `<TextsProvider value={texts}>`. */
export function TextsProvider({ value, children }: TextsProviderProps) {
  const names = useSyncExternalStore(onServerNamesChange, serverNames, serverNames);
  // The texts contain server names, so new names need a new object to make memoized components render again. It's a
  // proxy instead of a copy because `loadTexts` may still add to the startup texts.
  const texts = useMemo(() => (names === null ? value : new Proxy(value, {})), [value, names]);
  return createElement(TextsContext.Provider, { value: texts }, children);
}

/** The core texts, or a bundle. The component suspends until the bundle is loaded: see `LoadBoundary`. */
export function useTexts(): Texts;
export function useTexts<Words>(part: LazyCache<Words>): Words;
export function useTexts(part?: LazyCache<unknown>) {
  const texts = useContext(TextsContext);
  if (texts === null) throw new Error('There is no TextsProvider above this component.');
  return part === undefined ? texts : withProtocolTextOverrides(texts, part, use(part.wait(texts.language)));
}

const replaced = new WeakMap<object, unknown>();

/** A bundle with the current protocol's overrides applied. Returns the same object each time. */
export function withProtocolTextOverrides<Words>({ protocolOverrides }: Texts, part: unknown, words: Words): Words {
  const instead = protocolOverrides?.bundles?.get(part);
  if (instead === undefined) return words;
  const known = replaced.get(instead) ?? overlayTexts(words, instead);
  replaced.set(instead, known);
  return known as Words;
}

// The core texts, which every page has. The English ones define the type for all languages.

export type Texts = typeof english & {
  readonly language: Language;
  /** A non-Raft protocol's own wording; absent for Raft. */
  readonly protocolOverrides?: ProtocolTextOverrides;
};

export interface ProtocolTextOverrides {
  readonly name: string;
  /** What a message says. */
  readonly describeMessage: (message: AnyProtocolTypes['message']) => string;
  readonly examples?: (kit: ProtocolKit) => readonly LegendMessageExample[];
  /** Overrides of Raft's texts, by bundle; null while only the stage texts are loaded. */
  readonly bundles: ReadonlyMap<unknown, object> | null;
  /** The original texts, without this protocol's overrides. */
  readonly others: Texts;
}
