/** Directs the store's cluster by hand, from the picture or from a menu. */
import type { ServerId } from '../../engine/cluster-model';
import type { Action } from '../../engine/sim';
import type { Texts } from '../../i18n';
import type { AppStore, UiCommandId } from '../../store';
import { submitByHand, valuesByHand } from '../../store/commands/send-by-hand';
import type { MenuItem } from '../../ui';
import { freshWrite, labelOfTalk } from './moves-by-hand';

export interface HandOptions {
  /**
   * Whether the page permits a command. A drag needs `deliver`, + needs `write`, and a link needs `isolate`.
   */
  readonly allows?: (id: UiCommandId) => boolean;
  /** The words that the picture shows in place of stored values. */
  readonly words?: Readonly<Record<string, string>>;
  /** Whether a leader can be handed a read too, which some puzzles need. */
  readonly hasReads?: boolean;
}

export const usedValues = (store: AppStore, { words = {} }: HandOptions): string[] => [
  ...valuesByHand(store.getState()),
  ...Object.entries(words).flat(),
];

export function moveByHand(store: AppStore, actions: readonly Action[]): void {
  const [first] = actions;
  if (first.type === 'submit') submitByHand(store, first);
  else store.actTogether(actions);
}

/** A server's drags and its + button as menu items, followed by one item for each of its links. */
export function itemsByHand(store: AppStore, server: ServerId, texts: Texts, options: HandOptions = {}): MenuItem[] {
  const { allows = () => true } = options;
  const item = (label: string | null, ...actions: Action[]): MenuItem[] =>
    label !== null && actions.some((action) => store.refusal(action) === null)
      ? [{ type: 'item', id: label, label, onSelect: () => moveByHand(store, actions) }]
      : [];
  const others = store.frame().servers.flatMap(({ id }) => (id === server ? [] : id));
  const talks = others.flatMap((to) =>
    item(labelOfTalk(store.getState().session.trace, store.frame(), server, to, texts), { type: 'talk', server, to }),
  );
  const write = item(texts.app.byHand.write(server), freshWrite(server, usedValues(store, options), texts));
  const read = item(texts.app.byHand.read(server), { type: 'submit', server, operation: { type: 'get', key: 'x' } });
  const requests = options.hasReads ? [...write, ...read] : write;
  const links = others.flatMap((other) => {
    const ways = [
      { from: server, to: other },
      { from: other, to: server },
    ];
    const type = ways.every((way) => store.refusal({ type: 'cut', ...way }) === 'cut') ? 'repair' : 'cut';
    return item(texts.stage.moves.labels[type](other), ...ways.map((way) => ({ type, ...way }) as const));
  });
  return [
    ...(allows('deliver') ? talks : []),
    ...(allows('write') ? requests : []),
    ...(allows('isolate') ? links : []),
  ];
}
