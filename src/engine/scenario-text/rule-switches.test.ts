import { expect, test } from 'vitest';
import { findNeededRules } from '../../lab/raft/needed-rules';
import { unmarked } from '../../testing/runs/unmarked';
import { findViolations } from '../invariants';
import { actionsToTurnOff } from '../protocols/raft/without-rule';
import { RULE_SWITCHES, type RuleSwitch } from '../raft';
import { decodeRun, encodeRun } from '../share/run-link';
import { defaultRunConfig, type Run, simulateRaftRun } from '../sim';
import { compileLesson, compileScenario, type Lesson, lessonOfRun, notesOfLesson, RULE_NAMES } from '.';
import { RunRecorder } from './compile/run-recorder';

// Turning a rule off should hurt only when something fails. Otherwise, the reader sees a bug in our engine instead.
test.each(RULE_SWITCHES.map((rule) => RULE_NAMES[rule]))('without %s, ordinary writes commit and end', (rule) => {
  for (const options of ['', 'with no-op', 'with pipeline']) {
    const compiled = compileScenario(
      `without ${rule}\n${options}\nservers 3\nelect S1\nwrite x=1\nwrite x=2\nwait 300 ms`,
    );
    if (!compiled.ok) throw new Error(`${options}: ${JSON.stringify(compiled.error)}`);
    const { hosts } = new RunRecorder(compiled.value.run, compiled.value.end).cluster;
    const last = options === 'with no-op' ? 3 : 2;
    for (const { id, server } of hosts) {
      expect([server.log.index, server.commitIndex, hosts[0].server.nextIndex[id]]).toEqual([last, last, last + 1]);
    }
  }
});

function lessonOf(story: string): Lesson {
  const compiled = compileLesson(story.replaceAll(' / ', '\n'));
  return compiled.ok ? compiled.value : expect.fail(JSON.stringify(compiled.error));
}

const brokenIn = ({ scenes: [{ run, end }] }: Lesson) => findViolations(run, end)[0]?.property;

const NO_FSYNC = 'without fsync-before-reply / servers 3';
const POWER_CUT = 'crash all / restart all / elect S3';

test.each([
  `elect S1 / write k=7 at S1 / ${POWER_CUT}`,
  `slow disk 5000 ms / elect S1 / write k=7 at S1 / ${POWER_CUT}`,
  `delay 1 ms / elect S1 / write 3 entries / ${POWER_CUT}`,
  `with no-op / elect S1 / write k=7 / ${POWER_CUT}`,
  `S1 times out / > One. / write k=7 / > Two. / crash S1 / crash S2 / > Three. / ${POWER_CUT}`,
  'elect S1 / write k=7 / S2 crashes and restarts / S3 crashes and restarts / crash S1 / S2 times out',
  `elect S1 / slow disk S2 S3 5000 ms / write k=7 / wait 100 ms / ${POWER_CUT}`,
])('without fsync, the client is told that its write succeeded, and the write is lost: %s', (story) => {
  const lesson = lessonOf(`${NO_FSYNC} / ${story}`);
  const [{ run, end }] = lesson.scenes;
  expect(brokenIn(lesson)).toBe('leaderCompleteness');
  expect(simulateRaftRun(run, end).clients[0].recent.at(-1)?.status).toBe('ok');
  expect(notesOfLesson(lesson, {})).toEqual([]);
});

test.each(
  [
    'servers 1 / elect S1 / write x=1 at S1 / crash S1 / restart S1',
    'servers 1 / with no-op / elect S1 / write x=1 / S1 crashes and restarts',
    'servers 2 / elect S1 / write x=1 / crash all / restart all',
    'servers 5 / elect S1 / write x=1 / crash all / restart all',
    'servers 3 / elect S1 / write y=1, only to S1 / write x=1 / crash all / restart all',
  ].flatMap((story) => [story, story.replace('elect', 'slow disk 5000 ms / elect')]),
)('without fsync, even the leader loses a write that it acknowledged: %s', (story) => {
  const lesson = lessonOf(`without fsync-before-reply / ${story}`);
  const { clients, hosts } = simulateRaftRun(lesson.scenes[0].run, lesson.scenes[0].end);
  expect(clients[0].recent.at(-1)?.status).toBe('ok');
  expect(hosts.map(({ server }) => JSON.stringify(server.log.command)).join()).not.toContain('"x"');
  expect(notesOfLesson(lesson, {})).toEqual([]);
});

test.each([
  ['elect S1 / write k=7 / wait 100 ms', POWER_CUT],
  ['delay 50 ms / elect S1 / write k=7', POWER_CUT],
])('if the disks finish first, a note says so, and its advice loses the write: %s', (before, after) => {
  const story = `${NO_FSYNC} / ${before} / ${after}`;
  const line = story.split(' / ').indexOf('crash all') + 1;
  expect(notesOfLesson(lessonOf(story), {})).toEqual([{ type: 'disksFinished', line, text: '' }]);
  expect(brokenIn(lessonOf(story.replace('write', 'slow disk 5000 ms / write')))).toBe('leaderCompleteness');
});

test('if another server still has the entry, a note says so', () => {
  const lesson = lessonOf(`${NO_FSYNC} / elect S1 / write k=7 / crash S2`);
  expect(notesOfLesson(lesson, {})).toMatchObject([{ type: 'luckyWrite', line: 5 }]);
});

test('a link from when a leader waited for its own disk keeps its steps and the leader’s copy', () => {
  const run = decodeRun(
    'BgBKFcaxDYAgEAXQ_qa4BSyMhZVTOAGSTyASMf9OCdsbu9eL5_a4JhtXnA6kRkzEXYcY-IKmi6Aiuu6zdBaHntsqkcGyhlqFMA_03x8BAEf-C7xHlIyGnoCfEHEHEDAPjVpIA__ehMf_-IMdBi1zx__zX-AAgv_9JjkCRQDPSw',
  );
  const released = (run.ok && lessonOfRun(run.value)) || expect.fail();
  const lengths = ({ scenes: [{ run, end }] }: Lesson) =>
    simulateRaftRun(run, end).hosts.map(({ server }) => server.log.index);
  expect(unmarked(released.scenes[0].run)).toEqual(run.ok && unmarked(run.value));
  expect([lengths(released), lengths(lessonOf(released.text))]).toEqual([
    [1, 0, 0],
    [0, 0, 0],
  ]);
});

test('a link replays every scene of its lesson as its own compiler did, not only the scene that it holds', () => {
  const lesson = lessonOf(`${NO_FSYNC} / elect S1 / write k=7 / ${POWER_CUT} / > Lost. / scene / servers 3 / > Next.`);
  const leadersLog = (link: string) => {
    const read = decodeRun(link);
    const [{ run, end }] = ((read.ok && lessonOfRun(read.value)) || expect.fail()).scenes;
    return simulateRaftRun(run, end).hosts[0].server.log.index;
  };
  const { run } = lesson.scenes[1];
  const released = { ...unmarked(run), config: { ...run.config, clients: defaultRunConfig().clients } } as Run;
  expect([encodeRun(released), encodeRun(run)].map(leadersLog)).toEqual([1, 0]);
});

test('a released link still waits for the disks, and so does a text that can’t run otherwise', () => {
  const run = decodeRun(
    'BgBRLcpBCoAgEEbhvaeYC7gIF606RScw-UVpyJiZEm8fSLv34OvVSnuMso4r-QO5Cbzg5uEU8kKUggMjGe2L61INdG4rxflJohaKzE6gFsVm_zx8AQBH_gu8R5SMhp6AnxBxBxAwD7Nq6R_vwWP-IUZBi1zx_w2jAAAIAF9-AQAEgBX34DTfdQ',
  );
  const released = (run.ok && lessonOfRun(run.value)) || expect.fail();
  expect([brokenIn(released), brokenIn(lessonOf(released.text))]).toEqual([undefined, 'leaderCompleteness']);
  expect(brokenIn(lessonOf(`${NO_FSYNC} / elect S1 / write k=7 / ${POWER_CUT} / copy S3 to S1 up to entry 1`))).toBe(
    undefined,
  );
});

test.each<[RuleSwitch, boolean, string]>([
  [
    'ackBeforeFsync',
    true,
    'servers 3 / elect S1 / write x=1 at S1, only to S2, until S2 answers / crash S2 / go on / restart S2 / crash S1 / S2 times out',
  ],
  ['ackBeforeFsync', true, `servers 3 / elect S1 / write k=7 / ${POWER_CUT}`],
  ['ackBeforeFsync', true, `servers 3 / slow disk 5000 ms / elect S1 / write k=7 / ${POWER_CUT}`],
  ['ackBeforeFsync', true, 'servers 3 / elect S1 by S2 / S2 crashes and restarts / S3 times out, only to S2'],
  ['ackBeforeFsync', true, 'servers 1 / elect S1 / write x=1 / crash S1 / restart S1 / elect S1'],
  [
    'ackBeforeFsync',
    true,
    'servers 3 / elect S1 / write x=3, only to S3 / write x=5 / crash all / restart all / heal / S3 times out, only to S2 / isolate S2',
  ],
  [
    'ackBeforeFsync',
    true,
    'servers 3 / elect S1 / write z=1, only to S2 / write x=3 / crash all / restart all / S1 times out, only to S3',
  ],
  [
    'ackBeforeFsync',
    true,
    'servers 3 / elect S1 / write x=1 / crash S2 / restart S2 / write y=2 / crash all / restart all / elect S3',
  ],
  ['ackBeforeFsync', false, `servers 3 / elect S1 / write k=7 / wait 100 ms / ${POWER_CUT}`],
  ['ackBeforeFsync', false, `servers 3 / elect S1 / write k=7 / read k / ${POWER_CUT}`],
  ['ackBeforeFsync', false, `servers 3 / delay 50 ms / elect S1 / write k=7 / ${POWER_CUT}`],
  ['noPersistVote', true, 'S1:, leader / S2: / S3:, term 0 / S2 crashes and restarts / S3 times out, only to S2'],
  ['noPersistTerm', true, 'S1: 1, leader / S2: 1 / S3:, term 0 / S2 crashes and restarts / S2 times out, only to S3'],
  ['sameTermClearsVote', true, 'S1:, leader / S2: / S3:, term 0 / S3 times out, only to S2'],
  ['configJump', true, 'servers 3 / elect S1 / write x=1 / add S4 S5, only to S4 S5 / S2 times out, only to S3'],
])('a line and a replay under Rules agree about %s (harm: %s) in %s', (rule, isHarmful, story) => {
  const [{ run, end }] = lessonOf(story).scenes;
  const search = findNeededRules({ run, group: 1, seen: end, rules: [rule] });
  let found = search.next();
  while (!found.done) found = search.next();
  const typed = brokenIn(lessonOf(`without ${RULE_NAMES[rule]} / ${story}`));
  expect([typed !== undefined, found.value.needed.length > 0]).toEqual([isHarmful, isHarmful]);
});

test('turning fsync off in a running cluster slows only the disks that take no time', () => {
  const [{ run, end }] = lessonOf('servers 3 / slow disk S2 5 ms').scenes;
  expect(actionsToTurnOff(simulateRaftRun(run, end), ['ackBeforeFsync'])).toMatchObject([
    { options: { off: ['ackBeforeFsync'], backgroundWrites: true } },
    { server: 1, latency: { max: 50_000 } },
    { server: 3, latency: { max: 50_000 } },
  ]);
});
