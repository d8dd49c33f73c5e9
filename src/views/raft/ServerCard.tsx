import './server-card.css';
import { useCallback, useEffect } from 'react';
import { isMember, type ServerId } from '../../engine/cluster-model';
import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import type { Frame } from '../../engine/trace/frame-types';
import { useTexts } from '../../i18n';
import { ServerBadge } from '../../picture/marks/badges';
import { type UiCommandId, useAppState, useAppStore, useFrameSelector } from '../../store';
import { uiCommandContextOf, useUiCommand } from '../../store/commands/command-hooks';
import { commandMenuItems } from '../../store/commands/command-menu-items';
import { Button, Icon, MenuButton, onSingleClick } from '../../ui';
import { useExampleWrite } from '../client/example-write';

const MAIN: readonly UiCommandId[] = ['crash', 'expireTimer', 'isolate'];
const REST: readonly UiCommandId[] = ['inspector', 'freeze', 'readHere', 'membership', 'compact', 'wipe'];

function fieldsOf({ servers }: Frame, id: ServerId) {
  if (id > servers.length) return null;
  const { role, status, stateLabel, isolated, term, votedFor, commitIndex } = servers[id - 1];
  const { nextIndex, matchIndex, configuration } = servers[id - 1];
  const followers =
    nextIndex === null || matchIndex === null || status === 'crashed'
      ? []
      : servers
          .filter((one) => one.id !== id && isMember(configuration, one.id))
          .map((one) => ({ id: one.id, next: nextIndex[one.id], match: matchIndex[one.id] }));
  return { role, status, stateLabel, isolated, term, votedFor, commitIndex, followers };
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Whether the servers have cards, which only Raft's do. Other protocols' servers have a menu instead. */
export const useHasServerCards = (): boolean => useAppState(({ session }) => session.trace.kit.id === DEFAULT_PROTOCOL);

/** A Raft server's main fields, kept up to date, and what the reader can do to it. */
export function ServerCard({ id }: { readonly id: ServerId }) {
  const store = useAppStore();
  const texts = useTexts();
  const { few } = texts.app;
  const { server } = texts.common;
  const write = useExampleWrite();
  const hasClient = useUiCommand('write', null).enabled;
  const fields = useFrameSelector(
    useCallback((frame: Frame) => fieldsOf(frame, id), [id]),
    isSame,
  );
  // Close the card when a notice appears, because the card covers the area where notices are shown.
  useEffect(
    () =>
      store.subscribe(({ view }, before) => {
        if (view.notice !== null && view.notice !== before.view.notice) store.select(null);
      }),
    [store],
  );
  const returnFocus = useCallback(
    (card: HTMLElement) => () => {
      if (card.querySelector(':focus-visible'))
        document.querySelector<SVGElement>(`.stage [data-server="${id}"] .hit`)?.focus();
    },
    [id],
  );
  if (fields === null) return null;
  const { role, status, term, votedFor, commitIndex, followers, stateLabel } = fields;
  const itemsOf = (ids: readonly UiCommandId[]) =>
    commandMenuItems(ids, uiCommandContextOf(store, { type: 'server', id }), texts);
  const isDown = status === 'crashed';
  return (
    <section ref={returnFocus} className="server-card" aria-label={server(id)}>
      <h2>
        <svg width="22" height="22" viewBox="-10 -9 20 20" aria-hidden="true">
          <ServerBadge look={role} status={status} term={term} y={3} />
        </svg>
        {server(id)} <span>{status === 'up' ? texts.stage.says(stateLabel) : texts.stage[status]}</span>
      </h2>
      <Button
        variant="plain"
        className="server-card__close"
        aria-label={texts.app.close}
        onClick={() => store.select(null)}
      >
        <Icon name="close" />
      </Button>
      <dl translate="no">
        <dt>currentTerm</dt>
        <dd>{term}</dd>
        <dt>votedFor</dt>
        <dd>{votedFor === null ? '–' : server(votedFor)}</dd>
        <dt>commitIndex</dt>
        <dd>{isDown ? '–' : commitIndex}</dd>
      </dl>
      {followers.length > 0 && (
        <table translate="no" className={followers.length > 4 ? 'is-long' : undefined}>
          <tbody>
            <tr>
              <td />
              {followers.map((one) => (
                <th key={one.id} scope="col">
                  {server(one.id)}
                </th>
              ))}
            </tr>
            {(['next', 'match'] as const).map((name) => (
              <tr key={name}>
                <th scope="row">
                  {name === 'next' ? '△' : '▲'} {name}
                  <span>Index</span>
                </th>
                {followers.map((one) => (
                  <td key={one.id}>{one[name]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div className="server-card__actions">
        {itemsOf(MAIN).map(({ id: command, label, disabled, onSelect }) => (
          <Button
            key={command}
            data-crash={command === 'crash' ? '' : undefined}
            disabled={disabled}
            onClick={onSingleClick(onSelect)}
          >
            {command === 'expireTimer' ? few.timeOut : label}
          </Button>
        ))}
        <Button variant="primary" disabled={!hasClient} onClick={() => write(id)}>
          {few.writeHere}
        </Button>
        <MenuButton hideArrow className="button button--plain" label={few.more} items={() => itemsOf(REST)}>
          <Icon name="more" size={20} />
        </MenuButton>
      </div>
    </section>
  );
}
