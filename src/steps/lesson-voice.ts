/**
 * Applies a lesson author's custom labels to the stage. Labels can't form sentences, so the picture uses single words
 * and symbols.
 */

import type { Lesson } from '../engine/scenario-text/scenario-types';
import { type LessonLabel, STAGE_LABELS } from '../engine/scenario-text/syntax/lesson-words';
import {
  type DecisionEvidence,
  type DecisionView,
  grantedVotersIn,
  relationOf,
  type VoteTallyRow,
} from '../engine/trace/decision-evidence';
import { LANGUAGES } from '../i18n/language';
import { serverName as server } from '../i18n/server-display-names';
import type { StageTexts } from '../picture/stage/stage-types';
import type { StageView } from '../picture/stage/stage-view';
import type { Voice } from './step';

type Labels = Readonly<Record<LessonLabel, string>>;

const baseOf = (tag: string) => tag.toLowerCase().split('-')[0];

export const voiceOf = ({ language, labels }: Lesson): Voice => ({
  language: language ?? undefined,
  labels,
  isForeign: language !== null && !LANGUAGES.map(baseOf).includes(baseOf(language)),
});

/** The stage's wording for a lesson, or undefined if it uses the built-in texts. */
export function stageWordingOf({ labels, isForeign }: Voice): StageView['wording'] {
  if (!isForeign && !STAGE_LABELS.some((label) => label in labels)) return undefined;
  const known = new WeakMap<StageTexts, StageTexts>();
  return (texts) => {
    const own = known.get(texts) ?? labeledStage(texts, { ...texts.labels, ...labels });
    known.set(texts, own);
    return own;
  };
}

const sign = (isYes: boolean) => (isYes ? '✓' : '✕');
const names = (ids: readonly number[]) => ids.map(server).join(' ');
const range = (from: number, to: number) => (from === to ? `${to}` : `${from}–${to}`);
const compared = (a: number, b: number) => `${a} ${relationOf(a, b)} ${b}`;
const shares: StageTexts['votes'] = (counts) => counts.map(({ granted, all }) => `${granted}/${all}`).join(' + ');
const tally = (rows: readonly VoteTallyRow[]) =>
  shares(rows.map((row) => ({ granted: grantedVotersIn(row).length, all: row.voters.length })));

function labeledStage(texts: StageTexts, labels: Labels): StageTexts {
  const { leader, follower, candidate, crashed, term, vote, committed } = labels;
  const role = { leader, follower, candidate, precandidate: `${candidate}?` };
  return {
    ...texts,
    labels,
    role,
    crashed,
    partition: (sides) => sides.map(names).join(' | '),
    says: ({ state }) => role[state as keyof typeof role] ?? '',
    states: Object.values(role),
    usualStates: [follower, candidate, leader],
    chip: (number) => `${term} ${number}`,
    voted: (id) => `${vote}: ${server(id)}`,
    noVote: `${vote}: –`,
    commit: (index) => `${committed}: ${index}`,
    holds: (values) => `= ${values.join(', ') || '∅'}`,
    votes: shares,
    copies: shares,
    standing: { voter: '', learner: `${vote}: –`, spare: '–', leaving: '→', removed: '–' },
    half: { old: '①', new: '②', both: '① ②' },
    verdicts: labeledVerdicts(texts.verdicts, labels),
  };
}

function labeledVerdicts(usual: StageTexts['verdicts'], labels: Labels): StageTexts['verdicts'] {
  const { leader, client, term, entry, log, vote, majority, committed, heartbeat, snapshot, members } = labels;
  return {
    ...usual,
    client,
    decided: (decision) => `${server(decision.server)}: ${matterOf(decision, labels)}`,
    reason: (evidence) => reasonOf(evidence, labels),
    twoLeaders: (number) => `2 × ${leader}, ${term} ${number}`,
    votedForBoth: (ids) => `${names(ids)}: 2 × ${vote}`,
    broken: () => '⚠',
    brokenEntry: (ids, index) => `${entry} ${index}: ${names(ids)}`,
    clock: (milliseconds) => `${milliseconds} ms`,
    entries: (from, to) => `${entry} ${range(from, to)}`,
    index: (index) => `${entry} ${index}`,
    you: '☞',
    countedBy: (what, id) => `${server(id)}: ${what}`,
    stillWaiting: '…',
    shutdown: { stops: labels.crashed, stopped: labels.crashed },
    notices: { newExample: '* * *', byTheRules: '↻' },
    veil: { note: () => '', unknown: '?', silent: () => '', restUnknown: '?' },
    doneYetLost: '✓ → ✕',
    lost: `${committed} ✕`,
    deletedCopy: `${committed} ✕`,
    sentBy: (server) => `${server} →`,
    deletedFrom: (server) => `${server} ✕`,
    stalls: { noLeader: `${leader} ✕`, clientWaits: `${client} …`, noCommit: `${committed} ✕` },
    changes: {
      leads: leader,
      committed,
      deleted: '✕',
      refuses: '✕',
      stepsDown: `→ ${labels.follower}`,
      compacted: snapshot,
      copied: `+ ${entry}`,
      appended: `+ ${entry}`,
      learned: committed,
      applied: committed,
      crashes: labels.crashed,
      restarts: '↻',
      timesOut: '0 ms',
    },
    network: { splits: '', heals: '' },
    causes: {
      timesOut: '0 ms',
      again: '0 ms',
      wins: majority,
      yields: `${leader}, ${term} ↑`,
      stepsDown: `${term} ↑`,
      restarts: '↻',
      takesOver: '→',
      givesUp: '→',
    },
    logHeading: log,
    stateMachine: '=',
    state: '=',
    applies: '',
    progress: (id, next, match) => `nextIndex[${server(id)}] = ${next}${match > 0 ? `, matchIndex = ${match}` : ''}`,
    confirmedTo: (what, id) => `${what} ✓ ${server(id)}`,
    counts: { ...usual.counts, votes: vote, prevotes: `${vote}?` },
    ofAll: (count, all) => `${count}/${all}`,
    majority: (isReached) => `${majority} ${sign(isReached)}`,
    needs: (needed, all) => `${majority}: ${needed}${all === undefined ? '' : `/${all}`}`,
    butTerm: (own, leaders) => `${term} ${own} ≠ ${leaders}`,
    slowDisk: (time) => `💾 ${time}`,
    asksVote: `${vote}?`,
    answers: { granted: '', denied: '' },
    arrows: {
      ...usual.arrows,
      words: {
        preVote: `(${vote})`,
        ack: '✓',
        entries: (count) => `${count} × ${entry}`,
        handover: `→ ${leader}`,
        readIndex: 'readIndex',
        request: '?',
        answer: `→ ${client}`,
        notLeader: `≠ ${leader}`,
        redirect: '↩',
      },
      remarked: (word) => word,
      earlier: (count) => `… + ${count} ✉`,
      acksLost: (count) => `${count} × ✓ ✕`,
    },
    asks: (what) => `${what}?`,
    endsAt: (last) => (last.index === 0 ? `${log}: ∅` : `${entry} ${last.index}, ${term} ${last.term}`),
    messageLabels: {
      ...usual.messageLabels,
      snapshot: ([index]) => [`${snapshot} ≤ ${index}`],
      installed: ([index]) => [`✓ ≤ ${index}`],
      confirm: () => [`${leader}?`],
      confirmed: () => [`${leader} ✓`],
    },
    isHeartbeat: heartbeat,
    newerTerm: (number) => `✕ ${term} ${number}`,
    again: (request) => `↻ ${request}`,
    snapshot: ({ index }) => `${snapshot} ≤ ${index}`,
    skipped: '✕',
    appliedTwice: '2 ×',
    running: '✓',
    confirmed: '✓',
    stillLeader: (id) => `${server(id)}: ${leader}?`,
    insteadOf: (word) => `≠ ${word}`,
    butIs: (value) => `≠ ${value}`,
    change: {
      add: (ids) => `+ ${names(ids)}`,
      remove: (ids) => `− ${names(ids)}`,
      members: names,
      joint: () => '①+②',
      newOnly: () => '②',
    },
    halves: [`${members} ①`, `${members} ②`],
    shortHalves: ['①', '②'],
    membersOf: (id) => (id === null ? members : `${members} (${server(id)})`),
    counted: (what, ids) => `${{ running: '✓', votes: vote }[what] ?? `${entry} ${what}`}: ${names(ids) || '–'}`,
    hold: (held) => held,
    votedFor: (id) => `${vote}: ${server(id)}`,
    inBoth: (ids) => `∩ ${names(ids)}`,
    inBothMajorities: (ids) => `∩ ${names(ids)}`,
    mustOverlap: (ids) => `∩ ${names(ids)}?`,
    wouldNeed: (id) => `${id === null ? vote : server(id)}?`,
    alreadyVoted: (ids) => `${names(ids)}: 1 × ${vote}`,
    votedNo: (ids, id) => `${names(ids)} → ${server(id)}: ✕`,
    commitsHidden: `${committed}: ?`,
    disagree: '≠',
    atLeastInBoth: (ids) => `∩ ${names(ids) || '∅'}`,
    comparison: (id, other, unit, relation) => `${server(id)} – ${server(other)}: ${labels[unit]} ${relation}`,
    clientReads: '?',
    clientWaits: '…',
    clientResult: (status, value) => ({ ok: value === null ? '✓' : `→ ${value}`, fail: '✕', unknown: '?' })[status],
    clientRedirect: (id) => `${leader}: ${id === null ? '?' : server(id)}`,
  };
}

/** What a server's decision is about, written with the lesson's labels. The ✓ or ✕ beside it shows the answer. */
function matterOf({ question, answer }: DecisionView, labels: Labels): string {
  switch (question.type) {
    case 'stand':
      return `${labels.candidate}, ${labels.term} ${question.term}`;
    case 'win':
      return `${labels.leader} ${sign(answer === 'yes')}`;
    case 'vote':
      return `${labels.vote} → ${server(question.candidate)}`;
    case 'append':
      return question.to < question.from ? labels.heartbeat : `+ ${labels.entry} ${range(question.from, question.to)}`;
    case 'overwrite':
      return `− ${labels.entry} ${range(question.from, question.to)}`;
    case 'commit':
      return `${labels.entry} ${question.index} ${labels.committed}${answer === 'yes' ? '' : '?'}`;
    case 'compact':
    case 'install':
      return labels.snapshot;
    case 'stepBack':
      return `nextIndex ${server(question.follower)} ↓`;
    case 'stepDown':
      return `→ ${labels.follower}`;
    case 'changeMembers':
      return labels.members;
    case 'read':
    case 'redirect':
      return `→ ${labels.client}`;
    default:
      return sign(answer === 'yes');
  }
}

/** The reason for a decision, written with the lesson's labels. Empty if it would need a sentence. */
function reasonOf(evidence: DecisionEvidence, { term, entry, log, vote }: Labels): string {
  switch (evidence.type) {
    case 'lastEntries': {
      const { theirs, local } = evidence;
      const isLonger = theirs.term === local.term || theirs.index === 0 || local.index === 0;
      return `${log}: ${isLonger ? compared(theirs.index, local.index) : `${term} ${compared(theirs.term, local.term)}`}`;
    }
    case 'slot': {
      const { theirs, found } = evidence;
      if (theirs.index === 0) return '';
      return `${entry} ${theirs.index}: ${found === null ? '∅' : `${term} ${compared(found, theirs.term)}`}`;
    }
    case 'numbers':
      return `${term} ${evidence.theirs} ${evidence.relation} ${evidence.local}`;
    case 'voted':
      return `${vote}: ${server(evidence.candidate)}`;
    case 'count': {
      const { rows, terms } = evidence;
      return terms === undefined ? tally(rows) : `${tally(rows)}, ${term} ${terms.entry} ≠ ${terms.leader}`;
    }
    default:
      return '';
  }
}
