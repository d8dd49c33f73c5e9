/** The cluster for screen readers: its state at a glance, and what just happened. */
import type { ActiveOptionFacts, LeaderActivityFacts, ServerFacts } from '../../../engine/trace/explain/describe-frame';
import { commonPhrases } from '../core/common-phrases';
import { prioritiesPhrase, snapshotIntervalPhrase } from '../explanations/option-changes';
import { booleanOptionNames, ruleNames } from '../sandbox/option-names';
import { messagePluralForms } from './message-plurals';

const { server, servers, number, capital, list } = commonPhrases;

const names: Readonly<Record<string, string>> = ruleNames;

type Link = { readonly from: number; readonly to: number };

/** Who votes; `next`: the new half of a joint configuration, otherwise empty. */
export interface ConfigurationVoters {
  readonly voters: readonly number[];
  readonly next: readonly number[];
}

interface AnnouncementFacts {
  readonly leader: { readonly server: number; readonly term: number } | null;
  readonly candidates: readonly number[];
  readonly preCandidates: readonly number[];
  readonly steppedDown: readonly number[];
  readonly lostQuorum: readonly number[];
  readonly left: readonly number[];
  readonly handover: { readonly from: number; readonly to: number; readonly failed: boolean } | null;
  readonly learners: readonly number[];
  readonly gaveUp: boolean;
  readonly configuration: ConfigurationVoters | null;
  readonly rolledBack: readonly number[];
  readonly installed: readonly number[];
  readonly crashed: readonly number[];
  readonly restarted: readonly number[];
  readonly paused: readonly number[];
  readonly resumed: readonly number[];
  readonly network: 'cut' | 'healed' | null;
}

const link = ({ from, to }: Link): string => `${server(from)} to ${server(to)}`;

const stored = ({ lastIndex, lastTerm, base }: ServerFacts): string => {
  if (lastIndex === 0) return 'empty log';
  const log = `log up to entry ${lastIndex} of term ${lastTerm}`;
  return base === 0 ? log : `${log} with a snapshot up to ${base}`;
};

/** The votes of candidates and pre-candidates. */
const held = ({ role, votes, majority, joint }: ServerFacts): string => {
  if (role !== 'candidate' && role !== 'precandidate') return '';
  const kind = role === 'candidate' ? 'votes' : 'pre-votes';
  return joint
    ? `, holds ${number(votes)} ${kind} and needs a majority of both configurations`
    : `, holds ${number(votes)} of the ${number(majority)} ${kind} it needs`;
};

const MEMBERSHIP = { voter: '', learner: 'learner without a vote, ', spare: 'not a member, ' };

const members = ({ voters, next }: ConfigurationVoters): string =>
  next.length === 0
    ? `${servers(voters)} ${voters.length === 1 ? 'votes' : 'vote'}`
    : `Joint configuration: decisions need a majority of ${servers(voters)} and one of ${servers(next)}`;

const committed = ({ commitIndex }: ServerFacts): string =>
  commitIndex === 0 ? 'nothing known to be committed' : `committed up to ${commitIndex}`;

const vote = ({ votedFor, server: id }: ServerFacts): string => {
  if (votedFor === 0) return 'no vote';
  return votedFor === id ? 'voted for itself' : `voted for ${server(votedFor)}`;
};

export const clusterDescriptionTexts = {
  leaders: (leaders: readonly { readonly server: number; readonly term: number }[], term: number): string => {
    if (leaders.length === 0) return term === 0 ? 'No leader yet.' : `No leader in term ${term}.`;
    return `${list(leaders.map((leader) => `${server(leader.server)} leads term ${leader.term}`))}.`;
  },
  server: (facts: ServerFacts): string => {
    const { status, role, term } = facts;
    const membership = MEMBERSHIP[facts.membership];
    if (status === 'crashed')
      return `${server(facts.server)}: ${membership}crashed; on disk term ${term}, ${vote(facts)}, ${stored(facts)}.`;
    const paused = status === 'paused' ? 'paused, ' : '';
    return `${server(facts.server)}: ${membership}${paused}${commonPhrases.role[role]} in term ${term}${held(facts)}, ${vote(facts)}, ${stored(facts)}, ${committed(facts)}.`;
  },
  members: (configuration: ConfigurationVoters): string => `${members(configuration)}.`,
  duties: (facts: LeaderActivityFacts): string => {
    const duties: string[] = [];
    if (facts.target > 0) duties.push(`hands over to ${server(facts.target)}`);
    if (facts.newcomers.length > 0) duties.push(`brings ${servers(facts.newcomers)} up to date, round ${facts.round}`);
    if (facts.reads > 0)
      duties.push(`confirms its leadership for ${facts.reads === 1 ? 'one read' : `${number(facts.reads)} reads`}`);
    if (facts.lease) duties.push('holds a lease');
    return `${server(facts.server)} ${list(duties)}.`;
  },
  options: ({ broken, on, snapshotEvery, priorities: wanted }: ActiveOptionFacts): string =>
    [
      ...(broken.length > 0 ? [`Rules switched off: ${list(broken.map((rule) => `“${names[rule]}”`))}.`] : []),
      ...(on.length > 0 ? [`Options switched on: ${list(on.map((flag) => `“${booleanOptionNames[flag]}”`))}.`] : []),
      ...(snapshotEvery > 0 ? [`${snapshotIntervalPhrase(snapshotEvery)}.`] : []),
      ...(wanted.length > 0 ? [`Priorities: ${prioritiesPhrase(wanted)}.`] : []),
    ].join(' '),
  messages: (counts: readonly { readonly type: keyof typeof messagePluralForms; readonly count: number }[]): string =>
    `In flight: ${list(counts.map(({ type, count }) => `${count} ${messagePluralForms[type][count === 1 ? 0 : 1]}`))}.`,
  partition: (groups: readonly (readonly number[])[]): string =>
    `The network is partitioned: ${groups.map((group) => servers(group)).join('; ')}.`,
  isolated: (ids: readonly number[]): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'} isolated.`,
  cuts: (links: readonly Link[]): string => `Cut in one direction: ${list(links.map(link))}.`,
  holds: (links: readonly Link[]): string => `Held: ${list(links.map(link))}.`,
};

export const announcementSentence = (facts: AnnouncementFacts): string => {
  const sentences: string[] = [];
  const say = (ids: readonly number[], verb: string) => {
    if (ids.length > 0) sentences.push(`${servers(ids)} ${verb}.`);
  };
  say(facts.crashed, 'crashed');
  say(facts.restarted, 'restarted');
  say(facts.paused, 'paused');
  say(facts.resumed, 'resumed');
  if (facts.network !== null)
    sentences.push(facts.network === 'cut' ? 'The network is cut.' : 'The network is healed.');
  say(facts.lostQuorum, 'lost the majority and stepped down');
  say(facts.left, 'left the cluster');
  say(facts.steppedDown, 'stepped down');
  if (facts.handover !== null) {
    const { from, to, failed } = facts.handover;
    sentences.push(failed ? `${server(from)} gave up handing over.` : `${server(from)} hands over to ${server(to)}.`);
  }
  say(facts.preCandidates, facts.preCandidates.length === 1 ? 'asks for pre-votes' : 'ask for pre-votes');
  say(facts.candidates, facts.candidates.length === 1 ? 'starts an election' : 'start elections');
  if (facts.leader !== null) sentences.push(`${server(facts.leader.server)} is leader of term ${facts.leader.term}.`);
  say(facts.learners, facts.learners.length === 1 ? 'catches up without a vote' : 'catch up without a vote');
  if (facts.gaveUp) sentences.push('The new servers were too slow and were not added.');
  if (facts.configuration !== null) sentences.push(`${members(facts.configuration)}.`);
  say(facts.rolledBack, 'went back to the previous configuration');
  say(facts.installed, 'installed a snapshot');
  return capital(sentences.join(' '));
};
