/** The scenes of the tour. Each is a scenario's text; its sentences are in `stories/tour.ts` of each language. */
import type { StepSubject } from '../../../engine/trace/step-subject';
import type { ChapterCue } from '../chapter-types';

export interface TourStep extends Pick<ChapterCue, 'id' | 'part' | 'about' | 'invites'> {
  /** What happens in it, separated by semicolons. */
  readonly lines: string;
}

export interface TourScene {
  /** The section of the paper. */
  readonly section: string;
  /** The lines above the first step. */
  readonly start: string;
  readonly steps: readonly TourStep[];
}

const step = (id: string, lines: string, about: StepSubject = {}, rest: Partial<TourStep> = {}): TourStep => ({
  id,
  lines,
  about,
  ...rest,
});

const PLAIN = 'as ring; hide indexes keys clock verdicts tallies';
const WORDS_ONLY = `${PLAIN}; hide logs terms roles timers messages`;

export const TOUR_SCENES: readonly TourScene[] = [
  {
    section: '§2',
    start: `servers 1; S1 times out; ${WORDS_ONLY}`,
    steps: [
      step('server', 'hide client; focus S1', {}, { part: 'problem' }),
      step('word', 'show client; focus S1 client', {}, { invites: 'write' }),
      step('remembers', 'write x←tea at S1'),
      step('dies', 'hide client; focus S1; crash S1'),
    ],
  },
  {
    section: '§2',
    start: `S1: 1:x←tea |, leader; S2: 1:x←tea |; S3: 1:x←tea |; ${WORDS_ONLY}`,
    steps: [step('copies', ''), step('survives', 'crash S1')],
  },
  {
    section: '§2',
    start: `S1: 1:x←tea 1:x←milk |, leader; S2: 1:x←tea 1:x←milk |; S3: 1:x←tea |; ${WORDS_ONLY}`,
    steps: [step('disagree', ''), step('consensus', 'S1 sends heartbeats')],
  },
  {
    section: '§5.2',
    start: `servers 3; delay 16 ms; delay S3 to S1 19 ms; heartbeat 110 ms; timeout S1 150 ms; timeout S2 260 ms; timeout S3 210 ms; ${PLAIN}; hide logs values terms roles timers`,
    steps: [
      step('raft', '', {}, { part: 'election' }),
      step('followers', 'show roles'),
      step('timer', 'show timers; focus S1; wait 130 ms', { servers: [1], timers: true }),
      step('candidate', 'hide timers; wait until S1 times out', { servers: [1] }),
      step('term', 'show terms', { servers: [1] }),
      step('own-vote', 'show tallies', { servers: [1] }),
      step('asks', 'focus all; go on until sent'),
      step('votes', 'go on until sent'),
      step('leader', 'go on until S1 leads', { servers: [1] }),
      step('only-one', '', { servers: [1] }),
      step('heartbeats', 'hide tallies; show timers; go on until sent', { heartbeats: true }),
      step('calm', 'wait 230 ms', { heartbeats: true }),
    ],
  },
  {
    section: '§5.3',
    start: `servers 3; S1: leader, term 1; delay 16 ms; ${PLAIN}; hide logs timers terms values`,
    steps: [
      step('ready', '', {}, { part: 'write', invites: 'write' }),
      step('request', 'write x←tea at S1, only to S2, until sent', { servers: [1], client: true }),
      step('log', 'show logs; focus S1 client; go on until S1 hears', { servers: [1], client: true }),
      step('unsafe', 'focus S1', { servers: [1] }),
      step('replicate', 'focus all; go on until sent'),
      step('lost', 'go on until S2 hears', { messages: true }),
      step('confirm', 'show tallies; go on until sent', { servers: [1, 2] }),
      step('committed', 'go on until entry 1 commits', { servers: [1, 2] }),
      step('value', 'hide tallies; show values; focus S1', { servers: [1] }),
      step('answer', 'focus S1 client; go on', { servers: [1], client: true }),
      step('learns', 'focus all; S1 sends heartbeats, only to S2, until S2 hears', {
        heartbeats: true,
        messages: true,
      }),
    ],
  },
  {
    section: '§5.2, §5.4.1',
    start: `S1: 1:x←tea |, leader; S2: 1:x←tea |; S3:; delay 16 ms; heartbeat 110 ms; timeout 200 ms; ${PLAIN}; hide timers client terms`,
    steps: [
      step('what-if', '', {}, { part: 'crash', invites: 'crash' }),
      step('down', 'crash S1', { servers: [1] }),
      step('silence', 'show timers; wait 150 ms', { timers: true }),
      step('tie', 'show tallies terms; wait 50 ms', { servers: [2, 3] }),
      step('both-ask', 'go on until sent', { servers: [2, 3] }),
      step('split', 'go on', { servers: [2, 3] }),
      step('random', 'show clock; hide tallies; timeout S2 290 ms; timeout S3 160 ms; wait 100 ms', {
        servers: [2, 3],
        timers: true,
      }),
      step('first', 'hide clock; show tallies; wait until S3 times out', { servers: [3] }),
      step('lacks', 'go on until sent', { servers: [2, 3] }, { part: 'safety' }),
      step('refused', 'show verdicts; go on until S2 hears', { servers: [2, 3] }),
      step('majority', 'hide verdicts tallies timers; go on', { claim: { type: 'copies', server: 2, index: 1 } }),
      step('never', 'show tallies', { servers: [3] }),
      step('wins', 'show timers; timeout S3 280 ms; wait until S2 leads', { servers: [2] }),
      step('catches-up', 'hide tallies timers terms; go on', { servers: [2, 3] }),
      step('goes-on', 'show client tallies; write x←cake at S2; S2 sends heartbeats', {
        servers: [2, 3],
        client: true,
      }),
      step('returns', 'hide client tallies; restart S1', { servers: [1] }),
      step('repaired', 'S2 sends heartbeats'),
    ],
  },
  {
    section: '§5.1, §5.3',
    start: `servers 5; S2: leader, term 1; delay 16 ms; ${PLAIN}; hide timers client logs`,
    steps: [
      step('five', '', {}, { part: 'cut', invites: 'cut' }),
      step('apart', 'cut S1 S4 S5 | S2 S3'),
      step('elect', 'show tallies; S5 times out, until S5 leads', { servers: [1, 4, 5] }),
      step('two-leaders', 'hide tallies; go on', { servers: [2, 5] }),
      step('milk', 'show client logs; write x←milk at S2, until S2 hears', { servers: [2], client: true }),
      step('stuck', 'show tallies; go on', { servers: [2, 3] }),
      step('other-side', 'hide tallies; write x←tea at S5, until S5 hears', { servers: [5], client: true }),
      step('commits', 'show tallies; go on until the client hears', { servers: [1, 4, 5], client: true }),
      step('heals', 'hide tallies client; S5 sends heartbeats, only to S1 S4; heal'),
      step('steps-down', 'S2 sends heartbeats, only to S5', { servers: [2, 5], heartbeats: true }),
      step('overwritten', 'S5 sends heartbeats', { servers: [2, 3, 5] }),
      step('kept', 'hide terms; wait 60 ms', { claim: { type: 'copies', server: 5, index: 1 } }, { part: 'promises' }),
      step('same', 'write x←cake at S5; S5 sends heartbeats'),
      step('available', 'crash S2 S3; write x←jam at S5; S5 sends heartbeats', { servers: [1, 4, 5] }),
      step('end', 'restart S2 S3; S5 sends heartbeats'),
    ],
  },
];

/** @param wordsOf the line that begins a step, and the question that follows it */
export function sceneText(
  { start, steps }: TourScene,
  wordsOf: (id: string) => { sentence: string; after: readonly string[] } = () => ({ sentence: '>', after: [] }),
): string {
  const written = steps.flatMap(({ id, lines }) => {
    const { sentence, after } = wordsOf(id);
    return ['', sentence, ...(lines === '' ? [] : lines.split('; ')), ...after];
  });
  return [...start.split('; '), ...written].join('\n');
}
