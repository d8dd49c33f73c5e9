/** Each condition has a frame in which it holds, and frames in which it must not. */
import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Situation } from '../../i18n/situation-text-params';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { isTrueOf } from './conditions';

/** The end of a scenario. A slash is a new line. */
function frameOf(text: string): Frame {
  const [{ run, end }] = lessonOrThrow(text.replaceAll(' / ', '\n')).scenes;
  return frameAt(createTrace(run), end);
}

const FRESH = 'servers 3';
const LED = 'S1: 1 |, leader / S2: 1 | / S3: 1 |';
const LEADER_DOWN = `${LED} / crash S1`;
const S3_DOWN = `${LED} / crash S3`;
const TWO_DOWN = `${LED} / crash S2 S3`;
const LEADER_CUT = `${LED} / cut S1`;
const S3_CUT = `${LED} / cut S3`;
const S3_STANDS = `${S3_CUT} / S3 times out`;
const S2_LEADS = `${LED} / S2 times out`;
const TWO_LEAD = `${LEADER_CUT} / S2 times out`;
const TIE = 'servers 4 / cut S1 S3 | S2 S4 / S1 and S2 time out';
const S3_BEHIND = `${LED} / write x=2, only to S2`;
const WRITTEN = `${LED} / write x=2`;
const WRITE_WAITS = `${LEADER_CUT} / write x=2 at S1`;
const READ_WAITS = `${LEADER_CUT} / read x at S1`;
const S3_REMOVED = `${LED} / remove S3`;
const SNAPSHOT = `${LED} / snapshot S1`;

type Case<Type> = readonly [facts: Partial<Extract<Situation, { type: Type }>>, holds: string, ...fails: string[]];

/** Null: the sentence tells what has happened, which stays true. */
const CASES: { readonly [Type in Situation['type']]: Case<Type> | null } = {
  leaderless: [{ fallen: 1 }, LEADER_DOWN, `${LEADER_DOWN} / S2 times out`, `${LEADER_DOWN} / restart S1`],
  outdatedLeader: [{ leader: 1, term: 2 }, LED, S2_LEADS, 'S1: leader, term 2 / S2: / S3:'],
  election: [{ candidates: [3], term: 2, isPreVote: false }, S3_STANDS, LED, `${S3_STANDS} / S3 times out`],
  tooSlow: [{}, `${FRESH} / delay 400 ms`, FRESH, `${LED} / delay 400 ms`],
  splitVote: [{ term: 1, candidates: [1, 2] }, TIE, `${TIE} / S1 times out`, `${TIE} / crash S2`],
  staleCandidate: [{ server: 3, term: 2 }, S3_STANDS, `${LED} / S3 times out`],
  elected: [{ leader: { id: 1, term: 1 } }, LED, S2_LEADS, LEADER_DOWN],
  deposed: [{ server: 1, term: 2 }, S2_LEADS, `${S2_LEADS} / S3 times out`, 'S1: leader, term 2 / S2: / S3:'],
  heartbeats: [{ leader: 1 }, LED, S3_DOWN, S3_CUT, S2_LEADS],
  stream: [{ leader: 1 }, LED, S3_DOWN, LEADER_DOWN],
  away: [{ servers: [3], how: 'crashed', leader: 1 }, S3_DOWN, LED, TWO_DOWN],
  termClimbs: [{ servers: [3] }, S3_STANDS, `${S3_STANDS} / heal`, `${S3_STANDS} / crash S3`],
  returning: [{ server: 3, term: 2, leader: 1 }, `${S3_STANDS} / heal`, LED, S2_LEADS],
  disrupted: [{ leader: 1 }, S2_LEADS, LED],
  back: [{ server: 3 }, LED, S3_DOWN],
  healed: [{}, LED, S3_CUT, `${LED} / cut S1 to S2`],
  catchingUp: [{ servers: [3], leader: 1 }, S3_BEHIND, WRITTEN, `${S3_BEHIND} / cut S3`],
  caughtUp: null,
  matchTooHigh: [{ server: 3, leader: 1, index: 2 }, S3_BEHIND, WRITTEN, LEADER_DOWN],
  snapshotTaken: [{ server: 1, index: 1 }, SNAPSHOT, LED],
  snapshotSent: [{ server: 3, leader: 1 }, SNAPSHOT, S3_CUT, S2_LEADS],
  seeksLeader: [{ write: 'x←2' }, WRITE_WAITS, WRITTEN, READ_WAITS],
  sending: [{ write: 'x←2' }, WRITE_WAITS, WRITTEN],
  copying: [{ write: 'x←2', server: 1 }, WRITE_WAITS, WRITTEN, `${WRITE_WAITS} / crash S1`],
  stuck: [{ server: 1 }, WRITE_WAITS, `${WRITE_WAITS} / heal`, `${LEADER_CUT} / crash S1 / restart S1`],
  committed: null,
  unanswered: [{ write: 'x←2', server: 1 }, `${WRITE_WAITS} / crash S1`, WRITE_WAITS, LEADER_DOWN],
  lateWrite: null,
  lostWrite: null,
  overwriting: [{ leader: 2 }, S2_LEADS, LED],
  reading: [{ server: 1, isChecked: true }, `${LED} / read x at S1, until sent`, LED, READ_WAITS],
  readWaits: [{ server: 1 }, READ_WAITS, LEADER_CUT, `${READ_WAITS} / heal`],
  read: null,
  staleRead: null,
  lostCommit: [{ leader: 2 }, S2_LEADS, LED],
  sharedTerm: [{ servers: [1, 2], term: 1 }, 'S1: leader, term 1 / S2: leader, term 1 / S3:', LED, TWO_LEAD],
  twoLeaders: [
    {
      leaders: [
        { id: 1, term: 1 },
        { id: 2, term: 2 },
      ],
      able: 2,
    },
    TWO_LEAD,
    S2_LEADS,
    `${TWO_LEAD} / crash S3`,
  ],
  leaderCutOff: [{ leader: 1 }, LEADER_CUT, LED, `${LEADER_CUT} / crash S1 / restart S1`],
  tooFewUp: [{ down: 2 }, TWO_DOWN, S3_DOWN, `${LED} / cut S1 | S2 | S3`],
  noMajority: [{}, TWO_DOWN, S3_CUT],
  removed: [{ server: 3 }, `${S3_CUT} / remove S3`, S3_DOWN, `${LED} / remove S1 / elect S3 / write / remove S3`],
  deaf: [{ server: 3 }, `${LED} / cut S1 S2 to S3`, `${LED} / cut S1 to S3`],
  brokenLink: [{ from: 1, to: 3, unled: 3 }, `${LED} / cut S1 to S3`, LED, `${S2_LEADS} / cut S1 to S3`],
  lostMessage: null,
  spare: [{ server: 2 }, 'servers 1', LED],
  joining: [{ server: 3 }, LED, LEADER_DOWN],
  joined: [{ server: 2 }, LED, 'servers 1'],
  left: [{ server: 3 }, S3_REMOVED, LED],
};

const cases = Object.entries(CASES).flatMap(([type, one]) => (one === null ? [] : { type, one }));

test.each(cases)('$type holds in its frame, and in none of the others', ({ type, one: [facts, ...texts] }) => {
  const verdicts = texts.map((text) => isTrueOf({ type, ...facts } as Situation, frameOf(text)));
  expect(verdicts).toEqual(texts.map((_, i) => i === 0));
});
