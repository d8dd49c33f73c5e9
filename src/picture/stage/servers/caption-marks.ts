/** The text next to a server: its caption, its tally strip (in the ring layout), and its stored values. */

import type { ServerId } from '../../../engine/cluster-model';
import { MILLISECOND } from '../../../engine/sim';
import type { ServerClocks } from '../../../engine/trace/frame-at';
import type { ServerView } from '../../../engine/trace/frame-types';
import { asLabelOf, type LabelPlace, labelMarks, type Statement, textMark, type Words } from '../../marks/label';
import { termInDisc } from '../../marks/MarkShape';
import type { Mark } from '../../marks/mark-types';
import { crownHeight } from '../../marks/sizes';
import { variablesOf } from '../../table/variable-columns';
import { variableStatements } from '../../table/variable-marks';
import { serverStateText, specialStandingText } from '../../texts/server-labels';
import { type Count, countStatements } from '../counts/strip-marks';
import { groupsLedBy } from '../group-columns';
import { changeStatement } from '../notes/change-marks';
import { arrowsOf, hasArrow } from '../scene/arrows';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { isSilent } from '../scene/veil';
import { countdownText, countsDown, gaugeOf, showsChangedTimeouts } from './gauges';
import { crashedAsLeader, showsRole } from './server-marks';
import { stageServerStateOf } from './server-state';
import { hasElectionTimer } from './timer-marks';
import { valueStatements } from './value-marks';

/** If room is short, the lowest rank is dropped first. A role ranks lowest, because the disc shows it. */
const RANK = { role: 0, value: 1, standing: 2, count: 3, own: 4, change: 5 };

/** How far a label above a disc moves down while there's no crown. */
const dropOf = (scene: StageScene, server: ServerView): number =>
  scene.layout.seats[server.id - 1].isOverCrown &&
  !(server.role !== 'follower' && showsRole(scene, server)) &&
  !crashedAsLeader(scene, server)
    ? crownHeight(scene.layout.r) - 3
    : 0;

export function placeOfCaption(scene: StageScene, server: ServerView): LabelPlace | null {
  const { label } = scene.layout.seats[server.id - 1];
  return label && moved(label, label.grows === 'both' ? -scene.slack : 0, dropOf(scene, server));
}

export function captionMarks(scene: StageScene, clocks: readonly ServerClocks[], tallies: readonly Count[]): Mark[] {
  if (!scene.shows('captions')) return [];
  const { layout, frame } = scene;
  const { sizes } = layout;
  const first = Math.min(...clocks.filter(hasElectionTimer).map(({ timer }) => timer?.remaining ?? 0));
  const captions = clocks.flatMap((clock) => {
    const { server } = clock;
    const seat = layout.seats[server.id - 1];
    if (isSilent(scene.trace, server, scene.time)) {
      const text = scene.texts.verdicts.veil.silent(server.role === 'leader');
      return labelMarks(seat.label, [{ parts: [{ key: `silent ${server.id}`, text, look: 'quiet' }] }], sizes);
    }
    const tally = layout.logs?.table?.strips ? undefined : tallies.find(({ owner }) => owner === server.id);
    const change = changeStatement(scene, server.id, RANK.change);
    const moving = [
      ...waitingStatements(scene, clock, first, dropOf(scene, server) > 0),
      ...variableStatements(scene, server, RANK.own),
      ...(tally === undefined ? [] : countStatements(scene, tally, RANK.count)),
    ];
    const values = layout.machines || variablesOf(scene).length > 0 ? [] : valueStatements(scene, server, RANK.value);
    // In a ring, a new candidate keeps its role label next to the event label, because the role just changed too.
    const isNewCandidate = server.role === 'candidate' && server.status === 'up' && layout.arrangement === 'ring';
    const draw = () => {
      const standing = standingStatements(scene, server, change !== null && !isNewCandidate);
      const statements = [...(change === null ? [] : [change]), ...standing, ...moving];
      const label = placeOfCaption(scene, server);
      const own = (all: Statement[]) => asLabelOf({ type: 'server', id: server.id }, labelMarks(label, all, sizes));
      const end = seat.values && moved(seat.values, -scene.slack, 0);
      return end === null || seat.values === seat.label
        ? own([...statements, ...values])
        : [...own(statements), ...labelMarks(end, values, layout.sizes)];
    };
    return remember(
      frame,
      `caption ${server.id} ${JSON.stringify([change, moving, values, scene.slack])} ${scene.id}`,
      draw,
    );
  });
  const { you } = scene.view;
  if (you === undefined || !scene.isSeated(you) || !isYouAtLeft(scene, you)) return captions;
  const { x, y } = layout.seats[you - 1];
  const words = { key: `you ${you} @left`, text: scene.texts.verdicts.you, look: 'strong' } as const;
  // Arrows meet a disc on its left, so the label moves up to its shoulder.
  const [left, up] = arrowsOf(scene).length > 0 ? [layout.r * 0.6, layout.r + 4] : [layout.r + 4, 0];
  const key = up > 0 ? `${words.key} up` : words.key;
  return [...captions, textMark({ ...words, key }, x - left, y - up, layout.sizes.note, 'end')];
}

/**
 * Whether to put the "You" label left of the server. In the row layout, it goes there if the caption isn't below the
 * server, or if it would run together with an event label, as in "says no You".
 */
const isYouAtLeft = (scene: StageScene, id: ServerId): boolean =>
  scene.layout.arrangement === 'rows' &&
  (scene.layout.seats[id - 1].label?.grows !== 'down' || changeStatement(scene.atEnd(), id, 0) !== null);

const moved = (place: LabelPlace, dx: number, dy: number): LabelPlace => ({
  ...place,
  left: place.left + dx,
  right: place.right + dx,
  x: place.x + dx,
  y: place.y + dy,
});

/**
 * Labels for a server's role (or its state in another protocol), its vote or other special status, and any note or
 * "You" label.
 */
function standingStatements(scene: StageScene, server: ServerView, hasChange: boolean): Statement[] {
  const { texts, view, kit, frame, layout } = scene;
  const { id, role, status, votedFor, leader, term } = server;
  const say = (name: string, text: string, look: Words['look'], rank: number, font?: number): Statement => ({
    parts: [{ key: `${name} ${id}`, text, look, font }],
    rank,
  });
  const you = hasChange ? texts.verdicts.inParentheses(texts.verdicts.you) : texts.verdicts.you;
  const own = [
    say('you', view.you === id && !isYouAtLeft(scene, id) ? you : '', 'strong', RANK.own, layout.sizes.word),
    say('note', view.notes?.[id - 1] ?? '', 'plain', RANK.own),
  ];
  if (!scene.shows('roles')) return own;
  const state = stageServerStateOf(server, frame);
  // Where logs are shown, a server's vote is named only until it has heard from a leader, unless `showsVotes` is set.
  const isOpen =
    leader === null &&
    !(scene.look.hidesAnswers && frame.servers.some((one) => one.role === 'leader' && one.term === term));
  const isNews = () =>
    scene.shows('tallies') &&
    !scene.look.isQuiet &&
    // Hide a vote from an earlier term, which could be mistaken for a vote in the newer election.
    scene.atEnd().frame.servers.every((one) => one.term <= term || one.status === 'crashed') &&
    (isOpen || !scene.shows('logs'));
  const tellsVote =
    scene.shows('terms') && role === 'follower' && status !== 'crashed' && (scene.look.showsVotes || isNews());
  const mayHaveForgotten = hasChange && scene.trace.run.config.options.off.includes('noPersistVote');
  // With a rule off, votedFor has only the later of two votes, which wouldn't add up to the tallies.
  const hasVotedTwice = () =>
    scene.look.offersDetails &&
    frame.servers.filter((one) => one.term === term && one.votes?.[id - 1]?.startsWith('grant')).length > 1;
  const cast = (candidate: number) => (hasVotedTwice() ? texts.verdicts.votedTwice : texts.voted(candidate));
  const vote =
    !tellsVote || hasArrow(scene, 'vote', id)
      ? ''
      : votedFor !== null
        ? cast(votedFor)
        : mayHaveForgotten
          ? texts.noVote
          : '';
  // In rows, or when a step asks for its own tallies (`claim`), the tallies already show which half of a joint
  // configuration a server is in.
  // “Crashed” and “in both” would read as one phrase.
  const isHalfShown =
    layout.arrangement !== 'rows' &&
    scene.subject.claim === undefined &&
    !(status === 'crashed' && state.half === 'both');
  const half = isHalfShown ? state.half : null;
  const waiting = state.waiting > 0 ? texts.waiting(state.waiting) : null;
  const special = groupsLedBy(scene, id) || (waiting ?? specialStandingText({ ...state, half }, texts) ?? vote);
  const isShownByDisc =
    kit.hasRoles && status !== 'paused' && state.membership !== 'learner' && state.membership !== 'spare';
  const isPlain = kit.hasRoles && isShownByDisc && role === 'follower' && status === 'up';
  const text =
    isPlain && (scene.shows('logs') || scene.options.keyPrefix !== undefined || special !== '')
      ? ''
      : serverStateText(state, texts);
  const place = layout.seats[id - 1].label;
  // Don't repeat the role at the far end of the row if the server's disc already shows it.
  const isAtDisc = place?.grows !== 'both';
  // Two labels under a small disc would overlap the messages and the log.
  const isTaken =
    layout.arrangement === 'rows' &&
    layout.r < 2 * layout.sizes.note &&
    (view.you === id || (status === 'crashed' && special !== ''));
  const isLit = role !== 'follower' && status === 'up';
  // A small disc shows its term as a bare number, so a leader's or candidate's label says what the number is.
  const namesTerm =
    isLit &&
    isAtDisc &&
    !hasChange &&
    scene.look.offersDetails &&
    scene.shows('terms') &&
    termInDisc([texts.chip(term)], layout.r) === '';
  return [
    ...own,
    {
      ...say(
        'state',
        isShownByDisc && (hasChange || isTaken || !isAtDisc) ? '' : text,
        isLit ? 'plain' : 'quiet',
        isShownByDisc ? RANK.role : RANK.own,
      ),
      brief: isShownByDisc ? '' : undefined,
    },
    { ...say('term of', namesTerm ? texts.chip(term) : '', 'quiet', RANK.value), brief: '' },
    { ...say('standing', special, 'quiet', RANK.standing), brief: special === vote ? '' : undefined },
  ];
}

/**
 * @param first the time remaining on whichever election timer will expire first
 * @param isLowered whether the label takes the crown's place, which changes its key so that it fades instead of jumping
 */
function waitingStatements(scene: StageScene, clock: ServerClocks, first: number, isLowered: boolean): Statement[] {
  const { server, timer } = clock;
  const words = [...(gaugeOf(scene, clock)?.words ?? [])];
  if (countsDown(scene) && hasElectionTimer(clock) && timer !== null) {
    const text = countdownText(scene, Math.round(timer.remaining / MILLISECOND));
    words.push({ text, look: timer.remaining === first && !scene.look.hidesAnswers ? 'strong' : 'quiet' });
  }
  return words.map(({ isLoud, brief, ...one }, i) => ({
    parts: [
      {
        ...one,
        font: isLoud ? scene.layout.sizes.word : undefined,
        key: `waits ${server.id} ${i}${isLowered ? ' low' : ''}`,
      },
    ],
    rank: RANK.count - i / 10,
    brief: showsChangedTimeouts(scene) ? '' : brief,
  }));
}
