/** What the sentence about a single event claims. Its numbers are compared with the states before and after it. */
import type { ServerSummary, Transition } from '../../engine/sim';
import { type Clauses, deletedIn, sentIn } from './facts';
import { entriesOf, type RunPast, votersOf } from './history';

type Step = Transition & { readonly before: ServerSummary; readonly after: ServerSummary };

const lastChange = ({ log }: ServerSummary) =>
  entriesOf(log).findLast(({ command }) => command.type === 'configuration');

const sends = (step: Step, type: string) =>
  sentIn(step).some((packet) => packet.type === type) || step.events.some((event) => event.type === 'write');

const stopsLeading = ({ before, after }: Step) => before.role === 'leader' && after.role === 'follower';

/** Phrases that make a claim, with the numbers in them. */
const PHRASES: readonly (readonly [RegExp, (step: Step, ...numbers: number[]) => unknown])[] = [
  [
    /took a snapshot up to entry (\d+)/,
    ({ before, after }, index) => after.snapshot !== before.snapshot && after.snapshot?.last.index === index,
  ],
  [
    /installed the snapshot up to entry (\d+)/,
    ({ flight, after }, index) => flight?.packet.type === 'InstallSnapshot' && after.snapshot?.last.index === index,
  ],
  [
    /ignored an old snapshot/,
    ({ flight, before, after }) => flight?.packet.type === 'InstallSnapshot' && after.snapshot === before.snapshot,
  ],
  [
    /deleted entr\w+ (\d+)(?: to (\d+))?/,
    (step, from, to) => deletedIn(step)[0]?.index === from && deletedIn(step).at(-1)?.index === (to || from),
  ],
  [
    /appended (?:the joint configuration, )?entry (\d+)/,
    ({ before, after }, index) => before.log.index < index && lastChange(after)?.index === index,
  ],
  [/uses the configuration in entry (\d+)/, ({ after }, index) => lastChange(after)?.index === index],
  [
    /went back to the previous configuration/,
    (step) => deletedIn(step).some(({ command }) => command.type === 'configuration'),
  ],
  [/left the cluster/, (step) => stopsLeading(step) && !votersOf(step.after.configuration).includes(step.server ?? 0)],
  [
    /lost contact with a majority and stepped down/,
    (step) => stopsLeading(step) && step.before.currentTerm === step.after.currentTerm,
  ],
  [
    /started term (\d+) at its leader’s request/,
    ({ flight, after }, term) => flight?.packet.type === 'TimeoutNow' && after.currentTerm === term,
  ],
  [/told S\d to start an election/, (step) => sends(step, 'TimeoutNow')],
  [
    /held off on committing entry (\d+) from term (\d+)/,
    ({ after }, index, term) =>
      after.commitIndex < index &&
      term < after.currentTerm &&
      entriesOf(after.log).some((entry) => entry.index === index && entry.term === term),
  ],
  [/recorded commitIndex (\d+)/, ({ after }, index) => after.commitIndex === index],
  [/answered/, (step) => sends(step, 'ClientResponse')],
  [/rejected a (?:second )?change/, ({ before, after }) => before.log === after.log],
  [/was paused/, ({ after }) => after.status === 'paused'],
  [/was resumed/, ({ after }) => after.status === 'up'],
];

export function eventClauses(transition: Transition, says: string, past: RunPast): Clauses {
  const step = past.steps[transition.seq - 1] as Step | undefined;
  if (step?.at !== transition.at) return { 'it happened': false };
  const voters = /voters? (?:are|is) ([^.]*)/.exec(says)?.[1].match(/\d/g);
  return {
    'it names the server that acted': step.server === null || !/^S\d/.test(says) || says.startsWith(`S${step.server}`),
    'it names no missing server': says.match(/S\d/g)?.every(([, id]) => Number(id) <= past.now.servers.length) ?? true,
    'these are the voters': !voters || String(voters) === String(step.after.configuration.voters),
    ...Object.fromEntries(
      PHRASES.flatMap(([phrase, isTrue]) => {
        const [said, ...numbers] = phrase.exec(says) ?? [];
        return said === undefined ? [] : [[said, isTrue(step, ...numbers.map(Number))]];
      }),
    ),
  };
}
