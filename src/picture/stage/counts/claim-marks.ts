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
import { largeCountMarks, placeOfCounts } from './ring-count';
import { sharedRowMarks, stripsBesideRows } from './row-counts';
import { type Count, countStatements } from './strip-marks';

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
  return { title: texts.verdicts.hold(name), term: scene.hueOf(entry?.term ?? 0), rows };
}

function votersOf(scene: StageScene, candidate: ServerId): Counted {
  const { votes, configuration, term } = scene.frame.servers[candidate - 1];
  const rows = voteTalliesPerVoterSet(configuration, (id) => votes?.[id - 1] ?? 'unknown');
  return { title: scene.texts.verdicts.votedFor(candidate), term: scene.hueOf(term), rows, isElection: true };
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
  const title = of.length > 1 ? words.membersOf(id) : (counted ?? words.membersOf(null));
  return rows.map((row, half) => ({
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

/**
 * The votes that a candidate would still need if every server without the entry voted for it, chosen from the running
 * servers that have the entry.
 */
function neededHolders({ frame }: StageScene, counted: readonly Counted[]): ServerId[] {
  const [holders, votes] = [false, true].map(
    (kind) => counted.find(({ isElection = false }) => isElection === kind)?.rows[0],
  );
  if (holders === undefined || votes === undefined) return [];
  const ids = grantedVotersIn(holders);
  const missing = votes.majority - votes.voters.filter((id) => !ids.includes(id)).length;
  return missing > 0 ? ids.filter((id) => frame.servers[id - 1].status !== 'crashed').slice(-missing) : [];
}

/** A claim's tallies, its sentences below the picture, and the servers that two majorities share. */
function contentOf(scene: StageScene, claim: StepClaim): { counted: Counted[]; notes: string[]; shared?: ServerId[] } {
  const { verdicts } = scene.texts;
  const agreedIn = ({ rows }: Counted) => rows.flatMap(grantedVotersIn);
  const inBoth = ([one, other]: readonly Counted[]) =>
    agreedIn(one).filter((id) => other && agreedIn(other).includes(id));
  const byName = (counted: readonly Counted[]) => counted.map((one) => ({ ...one, isByName: true }));
  switch (claim.type) {
    case 'copies':
      return { counted: [holdersOf(scene, claim)], notes: [] };
    case 'overlap': {
      const counted = claim.of.map((side) =>
        'index' in side ? holdersOf(scene, side) : votersOf(scene, side.candidate),
      );
      const both = inBoth(counted);
      if (both.length > 0) return { counted: byName(counted), notes: [verdicts.inBoth(both)], shared: both };
      const needed = neededHolders(scene, counted);
      return {
        counted: byName(counted),
        notes: needed.length === 0 ? [] : [verdicts.mustOverlap(needed)],
        shared: needed,
      };
    }
    case 'members': {
      const counted = claim.of.flatMap((id) => membersOf(scene, id, claim));
      if (claim.count === undefined && claim.of.length === 2 && counted.length === 2) {
        const majorities = apart(counted);
        return { counted: majorities, notes: [verdicts.atLeastInBoth(inBoth(majorities))], shared: inBoth(majorities) };
      }
      // Different servers count different things, so their tallies aren't added up.
      if (claim.count === undefined || claim.of.length > 1) return { counted: byName(counted), notes: [] };
      return { counted, notes: [verdicts.counted(claim.count, [...new Set(counted.flatMap(agreedIn))].sort())] };
    }
    case 'lastEntries': {
      // Which log is more up to date (§5.4.1).
      const { log: own } = scene.frame.servers[claim.server - 1];
      const notes = claim.others.map((id) => {
        const { log } = scene.frame.servers[id - 1];
        const [unit, a, b] =
          own.term === log.term ? (['entry', own.index, log.index] as const) : (['term', own.term, log.term] as const);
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
  const { counted, notes, shared = [] } = contentOf(scene, claim);
  const counts = counted.map((one, i): Count => ({ ...one, key: `claim ${i}`, opacity: 1 }));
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
    ...sharedRowMarks(scene, shared, counts.length),
    ...labelMarks(place === 'below' ? null : note, [...inLine, ...said], layout.sizes),
    ...compared.flatMap((server) =>
      outlineMarks(scene, 'claim outline', { server, index: frame.servers[server - 1].log.index }, 'named'),
    ),
  ].map((mark) => ({ ...mark, key: `${mark.key} of ${claimKey(scene.subject)}`, opacity: mark.opacity * opacity }));
}
