/** The moves that direct the store's cluster by hand: their labels, their actions, and their menu items. */
import { talkKindOf, termOfTalk } from '../../engine/board/board-move';
import { isMember, type ServerId } from '../../engine/cluster-model';
import type { Action, ServerHost } from '../../engine/sim';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import type { Texts } from '../../i18n';
import { putX, unusedNumber, valuesWrittenIn } from '../../steps/requests-by-hand';
import type { AppStore, UiCommandId } from '../../store';
import type { MenuItem } from '../../ui';

export interface HandOptions {
  /** Whether the page permits a command. A drag needs `deliver`, + needs `write`, and a link needs `isolate`. */
  readonly allows?: (id: UiCommandId) => boolean;
  /** The words that the picture shows in place of stored values. */
  readonly words?: Readonly<Record<string, string>>;
  /** Whether a leader can be handed a read too, which some puzzles need. */
  readonly hasReads?: boolean;
}

/** Says what a drag will do, or why it can't. `to` is null until the drag reaches another server. */
export function labelOfTalk(store: AppStore, server: ServerId, to: ServerId | null, { app }: Texts): string | null {
  const { byHand } = app;
  const reason = store.refusal({ type: 'talk', server, to });
  if (reason === 'recorded') return byHand.recorded;
  if (!protocolSupportsAction(store.getState().session.trace.kit, 'talk')) return byHand.unsupported;
  if (reason === 'crashed' || reason === 'paused') return byHand.down(server);
  const host = store.cluster().hosts[server - 1] as ServerHost;
  if (reason === 'noSay')
    return isMember(host.server.configuration, server) ? byHand.noPriority(server) : byHand.notVoter(server, server);
  if (reason === 'notVoter' && to !== null) return byHand.notVoter(to, server);
  return to === null || reason !== null ? null : byHand[talkKindOf(host, to)](to, termOfTalk(host, to));
}

/** Appends a word that the run hasn't written yet, so that every entry looks different. */
export function freshWrite(store: AppStore, server: ServerId, { stage }: Texts, { words = {} }: HandOptions): Action {
  const used = [...valuesWrittenIn(store.getState().session.run), ...Object.entries(words).flat()];
  const value = stage.moves.words.find((word) => !used.includes(word)) ?? unusedNumber(used, 1);
  return { type: 'submit', server, operation: putX(value) };
}

/** A server's drags and its + button as menu items, followed by one item for each of its links. */
export function itemsByHand(store: AppStore, server: ServerId, texts: Texts, options: HandOptions = {}): MenuItem[] {
  const { allows = () => true } = options;
  const item = (label: string | null, ...actions: Action[]): MenuItem[] =>
    label !== null && actions.some((action) => store.refusal(action) === null)
      ? [{ type: 'item', id: label, label, onSelect: () => store.actTogether(actions) }]
      : [];
  const others = store.frame().servers.flatMap(({ id }) => (id === server ? [] : id));
  const talks = others.flatMap((to) => item(labelOfTalk(store, server, to, texts), { type: 'talk', server, to }));
  const write = item(texts.app.byHand.write(server), freshWrite(store, server, texts, options));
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
