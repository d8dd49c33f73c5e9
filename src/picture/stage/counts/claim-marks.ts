/**
 * Draws what a step claims, such as who has an entry, who voted, or who the members are, based on the cluster's state.
 */

import { sort } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import {
  grantedVotersIn,
  quorumCountOf,
  relationOf,
  voteTalliesPerVoterSet,
} from '../../../engine/trace/decision-evidence';
import type { StepClaim, StepSubject } from '../../../engine/trace/step-subject';
import { entryAtIndex } from '../../logs/log-lookup';
import { type LabelPlace, labelMarks, type Statement } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import { outlineMarks } from '../../table/log-marks';
import type { StageScene } from '../scene/stage-scene';
import { largeCountMarks, overlapMarks, placeOfCounts } from './ring-count';
import { sharedRowMarks, stripsBesideRows } from './row-counts';
import { type Count, countStatements, isMajority } from './strip-marks';

type Counted = Omit<Count, 'key' | 'opacity'>;

function holdersOf(scene: StageScene, { server, index }: { server: ServerId; index: number }): Counted {
  const { frame, texts } = scene;
  const { log, configuration } = frame.servers[server - 1];
  const entry = entryAtIndex(log, index);
  const name = entry !== null && !scene.shows('indexes') ? scene.labelOf(entry) : texts.verdicts.entries(index, index);
  const holders = frame.servers.filter(
    (other) => entry !== null && entryAtIndex(other.log, index)?.term === entry.term,
  );
  const { rows } = quorumCountOf(
    'copies',
    configuration,
    holders.map(({ id }) => id),
  );
  const says: Count['says'] = (ids) => texts.verdicts.spoken.counts.stored(name, ids);
  return { says, title: texts.verdicts.hold(name), term: scene.hueOf(entry?.term ?? 0), rows };
}

function votersOf(scene: StageScene, candidate: ServerId): Counted {
  const { votes, configuration, term } = scene.frame.servers[candidate - 1];
  const rows = voteTalliesPerVoterSet(configuration, (id) => votes?.[id - 1] ?? 'unknown');
  const { verdicts } = scene.texts;
  const says: Count['says'] = (ids) => verdicts.spoken.counts.received(candidate, verdicts.counts.votes, ids);
  return { says, title: verdicts.votedFor(candidate), term: scene.hueOf(term), rows, isElection: true };
}

/**
 * A tally for a configuration, or one for each half if it's joint. If `count` is the index of a configuration entry,
 * this uses that configuration instead of the server's current one.
 */
function membersOf(scene: StageScene, id: ServerId, { count, of }: Extract<StepClaim, { type: 'members' }>): Counted[] {
  const { servers } = scene.frame;
  const words = scene.texts.verdicts;
  const { configuration, log, votes, matchIndex, term } = servers[id - 1];
  const command = typeof count === 'number' ? entryAtIndex(log, count)?.command : undefined;
  const counts = (other: ServerId) =>
    typeof count === 'number'
      ? (matchIndex?.[other] ?? 0) >= count
      : count === 'votes'
        ? votes?.[other - 1] === 'granted'
        : count === 'running' && servers[other - 1].status !== 'crashed';
  const members = command?.type === 'configuration' ? command.configuration : configuration;
  const rows = voteTalliesPerVoterSet(members, (other) => (counts(other) ? 'granted' : 'unknown'));
  const counted =
    typeof count === 'number' ? words.confirmed : count && { votes: words.votedFor(id), running: words.running }[count];
  const [older, newer] = sort(of, (one) => servers[one - 1].configurationIndex).map((one) => servers[one - 1]);
  const isChange = count === undefined && of.length === 2 && older.configurationIndex < newer.configurationIndex;
  const whose = isChange ? words.halves[Number(id === newer.id)] : words.membersOf(id);
  const title = of.length > 1 ? whose : (counted ?? words.membersOf(null));
  const spoken = words.spoken.counts;
  return rows.map((row, half) => ({
    says: (ids) => {
      if (count === undefined) return spoken.members(id, row.voters, row.majority);
      if (typeof count === 'number') return spoken.acknowledged(id, words.entries(count, count), ids);
      return count === 'votes' ? spoken.received(id, words.counts.votes, ids) : spoken.running(ids);
    },
    half: rows.length > 1 ? half : undefined,
    title: rows.length > 1 ? words.halves[half] : title,
    term: scene.hueOf(term),
    rows: [row],
    ...(count === undefined && { share: words.needs(row.majority, row.voters.length), remark: '', isByName: true }),
  }));
}

/** Fills in a majority of each of two tallies, so that the majorities share as few servers as possible. */
function apart([one, other]: readonly Counted[]): Counted[] {
  const filled = (count: Counted, shunned: readonly ServerId[]): Counted => {
    const [row] = count.rows;
    const chosen = sort(row.voters, (id) => Number(shunned.includes(id))).slice(0, row.majority);
    return {
      ...count,
      rows: [{ ...row, votes: row.voters.map((id) => (chosen.includes(id) ? 'granted' : 'unknown')) }],
    };
  };
  const first = filled(one, other.rows[0].voters);
  return [first, filled(other, grantedVotersIn(first.rows[0]))];
}

/** Whether all of these servers really voted for a server, or all acknowledged its last entry. */
function hasBacked({ frame }: StageScene, ids: readonly ServerId[], server: ServerId): boolean {
  const { votes, matchIndex, log } = frame.servers[server - 1];
  return ids.every((id) => votes?.[id - 1] === 'granted') || ids.every((id) => (matchIndex?.[id] ?? -1) >= log.index);
}

/** A claim's tallies, its sentences below the picture, and the servers that two majorities share. */
interface ClaimContent {
  readonly counted: readonly Counted[];
  /** The two majorities to draw instead of `counted` if the ring's hub has room. */
  readonly inHub?: readonly Counted[];
  readonly notes: readonly string[];
  readonly shared?: readonly ServerId[];
}

const agreedIn = ({ rows }: Counted) => rows.flatMap(grantedVotersIn);
const inBoth = ([one, other]: readonly Counted[]) =>
  agreedIn(one).filter((id) => other && agreedIn(other).includes(id));
const byName = (counted: readonly Counted[]) => counted.map((one) => ({ ...one, isByName: true }));

/**
 * Two groups and the servers that they share. If they share none yet, this supposes that every server outside the first
 * group votes for the candidate, and picks the rest of its majority from the first group's running servers.
 */
function overlapOf(scene: StageScene, { of }: Extract<StepClaim, { type: 'overlap' }>): ClaimContent {
  const { verdicts } = scene.texts;
  const { servers } = scene.frame;
  const counted = byName(
    of.map((side) => ('index' in side ? holdersOf(scene, side) : votersOf(scene, side.candidate))),
  );
  const both = inBoth(counted);
  if (both.length > 0) {
    const areMajorities = counted.every(({ rows }) => rows.every(isMajority));
    const note = areMajorities ? verdicts.inBothMajorities(both) : verdicts.inBoth(both);
    return { counted, inHub: counted, notes: [note], shared: both };
  }

  const [first, second] = counted;
  const [row] = second.rows;
  const outside = row.voters.filter((id) => !agreedIn(first).includes(id));
  const missing = row.majority - outside.length;
  const shared = agreedIn(first)
    .filter((id) => row.voters.includes(id) && servers[id - 1].status !== 'crashed')
    .slice(-missing);
  if (missing <= 0 || shared.length < missing || !('candidate' in of[1])) return { counted, notes: [] };

  const candidate = servers[of[1].candidate - 1];
  const supposed = [...outside, ...shared];
  const answerOf = (id: ServerId) => row.votes[row.voters.indexOf(id)];
  const isSameElection = 'candidate' in of[0] && servers[of[0].candidate - 1].term === candidate.term;
  const obstacle = isSameElection
    ? verdicts.alreadyVoted(shared)
    : shared.every((id) => answerOf(id) === 'refused') && verdicts.votedNo(shared, candidate.id);
  const title = verdicts.wouldNeed(candidate.votes === null ? null : candidate.id);
  const unanswered = supposed.filter((id) => !['granted', 'refused'].includes(answerOf(id)));
  return {
    counted: [first, { ...second, supposed: unanswered }],
    inHub: [first, { ...second, supposed, title }],
    notes: obstacle
      ? [verdicts.mustOverlap(shared), obstacle].map((note) => note + verdicts.fullStop)
      : [verdicts.mustOverlap(shared)],
    shared,
  };
}

function contentOf(scene: StageScene, claim: StepClaim): ClaimContent {
  const { verdicts } = scene.texts;
  switch (claim.type) {
    case 'copies':
      return { counted: [holdersOf(scene, claim)], notes: [] };
    case 'overlap':
      return overlapOf(scene, claim);
    case 'members': {
      const counted = claim.of.flatMap((id) => membersOf(scene, id, claim));
      if (claim.count === undefined && claim.of.length === 2 && counted.length === 2) {
        const majorities = apart(counted).map((one, i) =>
          hasBacked(scene, agreedIn(one), claim.of[i]) ? one : { ...one, supposed: agreedIn(one) },
        );
        return { counted: majorities, notes: [verdicts.atLeastInBoth(inBoth(majorities))], shared: inBoth(majorities) };
      }
      // Different servers count different things, so their tallies aren't added up.
      if (claim.count === undefined || claim.of.length > 1) return { counted: byName(counted), notes: [] };
      if (scene.options.isSpoken || scene.look.isQuiet) return { counted, notes: [] };
      return { counted, notes: [verdicts.counted(claim.count, [...new Set(counted.flatMap(agreedIn))].sort())] };
    }
    case 'lastEntries': {
      // Which log is more up to date (§5.4.1).
      const { log: own } = scene.frame.servers[claim.server - 1];
      const notes = claim.others.map((id) => {
        const { log } = scene.frame.servers[id - 1];
        const [unit, a, b] =
          own.term === log.term ? (['entry', own.index, log.index] as const) : (['term', own.term, log.term] as const);
        if (scene.options.isSpoken) return verdicts.spoken.lastEntries(claim.server, id, unit, a, b);
        return verdicts.comparison(claim.server, id, unit, `${a} ${relationOf(a, b)} ${b}`);
      });
      return { counted: [], notes };
    }
  }
}

/**
 * A key that's equal for two steps that make the same claim. Members can change, so a claim about them gets a new key
 * in each step, unless it counts an entry.
 */
export const claimKey = ({ claim, since }: StepSubject = {}): string =>
  JSON.stringify({ ...claim, since: claim?.type === 'members' && typeof claim.count !== 'number' ? since : undefined });

/** @param note the line below the picture, or null if it's already in use */
export function claimMarks(scene: StageScene, note: LabelPlace | null): Mark[] {
  const { claim } = scene.subject;
  const { layout, frame } = scene;
  const opacity = scene.progress.claimed;
  if (claim === undefined || opacity === 0) return [];
  const { counted, inHub, notes, shared = [] } = contentOf(scene, claim);
  const keyed = (one: Counted, i: number): Count => ({ ...one, key: `claim ${i}`, opacity: 1 });
  const overlap = inHub && overlapMarks(scene, inHub.map(keyed), shared);
  const counts = overlap ? [] : counted.map(keyed);
  const said = notes.map(
    (text, i): Statement => ({
      parts: [
        { key: `claim note ${i}`, text, look: 'strong', font: notes.length === 1 ? layout.sizes.cause : undefined },
      ],
      rank: -1,
    }),
  );
  const place = placeOfCounts(scene, counts, note === null);
  const inLine =
    place !== null || layout.logs?.table?.strips ? [] : counts.flatMap((count) => countStatements(scene, count));
  const compared = claim.type === 'lastEntries' ? [claim.server, ...claim.others] : [];
  return [
    ...(place === null ? stripsBesideRows(scene, counts) : largeCountMarks(scene, counts[0], place)),
    ...(overlap ?? sharedRowMarks(scene, shared, counts.length)),
    ...labelMarks(place === 'below' ? null : note, [...inLine, ...said], layout.sizes),
    ...compared.flatMap((server) =>
      outlineMarks(scene, 'claim outline', { server, index: frame.servers[server - 1].log.index }, 'named'),
    ),
  ].map((mark) => ({ ...mark, key: `${mark.key} of ${claimKey(scene.subject)}`, opacity: mark.opacity * opacity }));
}
