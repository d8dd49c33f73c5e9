/** What the sentence about a single event claims. Its numbers are compared with the states before and after it. */
import type { ServerSummary, Transition } from '../../engine/sim';
import { type ExplanationTopic, explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import { type Clauses, deletedIn, sentIn } from './facts';
import { entriesOf, type RunPast, votersOf } from './history';

type Step = Transition & { readonly before: ServerSummary; readonly after: ServerSummary };

const lastChange = ({ log }: ServerSummary) =>
  entriesOf(log).findLast(({ command }) => command.type === 'configuration');

const sends = (step: Step, type: string) =>
  sentIn(step).some((packet) => packet.type === type) || step.events.some((event) => event.type === 'write');

const stopsLeading = ({ before, after }: Step) => before.role === 'leader' && after.role === 'follower';

type Claim = readonly [phrase: RegExp, isTrue: (step: Step, ...numbers: number[]) => unknown];

const appendsChange = ({ before, after }: Step, index: number) =>
  before.log.index < index && lastChange(after)?.index === index;

const NEW_VOTERS: Claim = [
  /appended entry \d+: the (?:voters are|only voter is) .*/,
  (step, index, ...voters) => appendsChange(step, index) && String(voters) === String(step.after.configuration.voters),
];
const ANSWERS: Claim = [/answered/, (step) => sends(step, 'ClientResponse')];
const NOTES_INDEX: Claim = [/recorded commitIndex \d+/, ({ after }, index) => after.commitIndex === index];
const REJECTS_CHANGE: Claim = [/rejected a (?:second )?change/, ({ before, after }) => before.log === after.log];

/** The phrase that each topic's sentence must contain, and a check of the numbers in that phrase. */
export const EVENT_CLAIMS: { readonly [Topic in ExplanationTopic]?: Claim } = {
  takeSnapshot: [
    /took a snapshot up to entry \d+/,
    ({ before, after }, index) => after.snapshot !== before.snapshot && after.snapshot?.last.index === index,
  ],
  installSnapshot: [
    /installed the snapshot up to entry \d+/,
    ({ flight, after }, index) => flight?.packet.type === 'InstallSnapshot' && after.snapshot?.last.index === index,
  ],
  ignoreOldSnapshot: [
    /ignored an old snapshot/,
    ({ flight, before, after }) => flight?.packet.type === 'InstallSnapshot' && after.snapshot === before.snapshot,
  ],
  truncateConflict: [
    /deleted entr\w+ \d+(?: to \d+)?/,
    (step, from, to) => deletedIn(step)[0]?.index === from && deletedIn(step).at(-1)?.index === (to || from),
  ],
  changeMember: NEW_VOTERS,
  leaveJoint: NEW_VOTERS,
  beginJoint: [/appended the joint configuration, entry \d+/, appendsChange],
  adoptConfiguration: [
    /uses (?:the configuration in entry \d+|a different configuration)/,
    ({ before, after }, index) =>
      index ? lastChange(after)?.index === index : before.configuration !== after.configuration,
  ],
  rollBackConfiguration: [
    /went back to the previous configuration/,
    (step) => deletedIn(step).some(({ command }) => command.type === 'configuration'),
  ],
  leaveCluster: [
    /left the cluster/,
    (step) => stopsLeading(step) && !votersOf(step.after.configuration).includes(step.server ?? 0),
  ],
  quorumLost: [
    /lost contact with a majority and stepped down/,
    (step) => stopsLeading(step) && step.before.currentTerm === step.after.currentTerm,
  ],
  electAtOnce: [
    /started term \d+ at its leader’s request/,
    ({ flight, after }, term) => flight?.packet.type === 'TimeoutNow' && after.currentTerm === term,
  ],
  sendTimeoutNow: [/told S\d to start an election/, (step) => sends(step, 'TimeoutNow')],
  holdBackOldTerm: [
    /held off on committing entry \d+ from term \d+/,
    ({ after }, index, term) =>
      after.commitIndex < index &&
      term < after.currentTerm &&
      entriesOf(after.log).some((entry) => entry.index === index && entry.term === term),
  ],
  beginRead: NOTES_INDEX,
  noteReadIndex: NOTES_INDEX,
  serveRead: ANSWERS,
  readByLease: ANSWERS,
  readStale: ANSWERS,
  followerRead: ANSWERS,
  answersUnchecked: ANSWERS,
  refuseSecondChange: REJECTS_CHANGE,
  refuseEarlyChange: REJECTS_CHANGE,
  pause: [/was paused/, ({ after }) => after.status === 'paused'],
  resume: [/was resumed/, ({ after }) => after.status === 'up'],
};

export function eventClauses(transition: Transition, says: string, past: RunPast): Clauses {
  const step = past.steps[transition.seq - 1] as Step | undefined;
  if (step?.at !== transition.at) return { 'it happened': false };
  const claim = EVENT_CLAIMS[explanationTopicOf(step)];
  return {
    'it names the server that acted': step.server === null || !/^S\d/.test(says) || says.startsWith(`S${step.server}`),
    'it names no missing server': says.match(/S\d/g)?.every(([, id]) => Number(id) <= past.now.servers.length) ?? true,
    ...(claim && phraseClause(claim, says, step)),
  };
}

function phraseClause([phrase, isTrue]: Claim, says: string, step: Step): Clauses {
  const said = phrase.exec(says)?.[0];
  if (said === undefined) return { [`its wording matches ${phrase}`]: false };
  return { [said]: isTrue(step, ...(said.match(/\d+/g) ?? []).map(Number)) };
}
