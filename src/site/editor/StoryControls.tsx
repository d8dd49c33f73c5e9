/** The editor's buttons and menus for moves, which come from the same list as the sandbox's. */

import type { StoryEditing } from '../../activities/editor/step-editing';
import type { ServerId } from '../../engine/cluster-model';
import type { Action } from '../../engine/sim';
import { isUp, leadersOf } from '../../engine/trace/reach';
import { EDITOR_TEXTS, type Texts, useTexts } from '../../i18n';
import {
  type ClusterMove,
  clusterMovesAt,
  SERVER_MOVES,
  serverMoveAt,
  siteMovesAt,
  wordsOfMove,
} from '../../steps/cluster-actions';
import { unusedValue, valuesWrittenIn } from '../../steps/requests-by-hand';
import { Button, Icon, joinMenus, MenuButton, type MenuItem, menuItem, onSingleClick } from '../../ui';
import { freshWrite, labelOfTalk, refusalAt } from '../../views/by-hand/moves-by-hand';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { MoveButton } from '../../views/MoveButton';
import { LateMessageControls } from './LateMessageControls';
import type { PictureEditing } from './useStoryEditing';
import { useTeachingDialogs } from './useTeachingDialogs';

const itemsOfMoves = ({ makeMove, hasLine }: StoryEditing, moves: readonly ClusterMove[], { stage }: Texts) =>
  moves
    .filter(({ refusal, actions }) => refusal === undefined && hasLine(actions))
    .map((move) => menuItem(wordsOfMove(move, stage.moves).label, () => makeMove?.(move.actions)));

/** A server's drags, its + button, its other moves, and Rename. */
export function serverItemsOf(editing: PictureEditing | null, server: ServerId, texts: Texts): MenuItem[] {
  const renaming = editing?.renaming.itemsOf(server) ?? [];
  if (!editing?.makeMove) return renaming;
  const { trace, frame, makeMove } = editing;
  const item = (label: string | null, action: Action) =>
    label !== null && refusalAt(trace, frame, action) === null ? menuItem(label, () => makeMove([action])) : [];
  const talks = frame.servers.flatMap(({ id: to }) =>
    to === server ? [] : item(labelOfTalk(trace, frame, server, to, texts), { type: 'talk', server, to }),
  );
  const isLeader = frame.servers[server - 1].role === 'leader';
  const write = item(
    isLeader ? texts.app.byHand.write(server) : null,
    freshWrite(server, valuesWrittenIn(trace.run), texts),
  );
  const moves = SERVER_MOVES.map((kind) => serverMoveAt(trace, frame, server, kind));
  return [...joinMenus([...talks, write].flat(), [...itemsOfMoves(editing, moves, texts), ...renaming])];
}

interface StoryControlsProps {
  readonly editing: PictureEditing;
  readonly selected: ServerId | null;
  readonly hasCluster: boolean;
  /** What else can be done with the selected server, without opening its menu. */
  readonly offered: readonly MenuItem[];
}

export function StoryControls({ editing, selected, hasCluster, offered }: StoryControlsProps) {
  const texts = useTexts();
  const words = useTexts(EDITOR_TEXTS);
  const { trace, frame, makeMove, hasLine } = editing;
  const teaching = useTeachingDialogs(editing);
  const isPhone = usePageLayout().form === 'narrow';
  const value = unusedValue(valuesWrittenIn(trace.run), texts.stage.moves.words, true);
  const moves = [
    ...clusterMovesAt(trace, frame, { selected, value }),
    ...(selected === null ? [] : [serverMoveAt(trace, frame, selected, 'expireTimer')]),
  ];
  const leader = leadersOf(frame).find(isUp);
  const unanswered = frame.clients[0]?.pending.at(-1);
  const retry = leader && unanswered && unanswered.target !== leader.id && makeMove;
  const canRetry = leader && unanswered && makeMove;
  const retryAt = () => leader && makeMove?.([{ type: 'retryRequest', client: 1, to: leader.id }]);
  const shortcuts: [string, (() => void) | undefined][] = [
    [words.step.loseReplies, editing.loseReplies],
    [words.step.loseAnswer, editing.loseAnswer],
    [words.step.retry, retry ? retryAt : undefined],
    ...(isPhone ? [] : teaching.openers),
  ];
  const serverMenu = selected === null ? '' : words.step.serverMenu(frame.servers[selected - 1].name);
  const items = () => {
    const ofStep: typeof shortcuts = [
      ...(isPhone ? teaching.openers : []),
      [words.step.remove, editing.remove],
      [words.step.join, editing.join],
      [words.step.skip, editing.skip],
      [words.step.retry, canRetry && !retry ? retryAt : undefined],
    ];
    const groups = [
      ...frame.servers.map(({ id, name }) => [name, serverItemsOf(editing, id, texts)] as const),
      ...(makeMove ? (frame.network.sites ?? []) : []).map(
        ({ name }, i) => [name, itemsOfMoves(editing, siteMovesAt(trace, frame, i), texts)] as const,
      ),
    ];
    return joinMenus(
      groups.flatMap(([label, items]) =>
        items.length > 0 ? ({ type: 'group', id: label, label, items } as const) : [],
      ),
      ofStep.flatMap(([label, select]) => (select ? menuItem(label, select) : [])),
    );
  };
  return (
    <>
      <div className="story-editor__shortcuts wrap">
        {offered.map(
          (item) =>
            item.type === 'item' && (
              <Button key={item.id} disabled={item.disabled} onClick={item.onSelect}>
                {item.label}
              </Button>
            ),
        )}
        {selected !== null && (
          <MenuButton label={serverMenu} items={() => serverItemsOf(editing, selected, texts)}>
            {serverMenu}
          </MenuButton>
        )}
        {shortcuts.map(
          ([label, select]) =>
            select && (
              <Button key={label} variant="plain" onClick={onSingleClick(select)}>
                {label}
              </Button>
            ),
        )}
        <LateMessageControls findHolds={editing.findHolds} releases={editing.releases} />
      </div>
      {editing.renaming.dialog}
      {teaching.dialog}
      <div className="story-editor__moves wrap">
        {(hasCluster ? moves : []).map((move, i) => (
          <MoveButton
            // biome-ignore lint/suspicious/noArrayIndexKey: a button keeps the focus when Partition becomes Heal.
            key={i}
            move={move}
            disabled={move.refusal !== undefined || !makeMove || !hasLine(move.actions)}
            onMove={({ actions }) => makeMove?.(actions)}
          />
        ))}
        <MenuButton label={words.step.menu} items={items} hideArrow>
          <Icon name="more" />
        </MenuButton>
      </div>
    </>
  );
}
