import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { answerTexts, answerTexts as english } from '../../i18n/en/scenario-text/answers';
import { scenarioExamples } from '../../i18n/en/scenario-text/examples';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import {
  allLogs,
  allTables,
  closure,
  electableLogs,
  isAmong,
  type Logs,
  reachable,
} from '../../testing/references/enumerate-histories';
import { IS_FULL_TEST, runsOf } from '../../testing/seeded-sample';
import { findViolations } from '../invariants';
import { entriesBetween, termAt } from '../raft';
import { compileScenario, type LogTable, parseScenario, printTable, termsOf } from '../scenario-text';
import { createRaftRun, defaultRunConfig, type Run, SECOND } from '../sim';
import { frameAt } from '../trace/frame-at';
import { createTrace } from '../trace/trace-operations';
import {
  answerLogQuestions,
  type ProofStory,
  possibilityOf,
  searchToEnd,
  storyText,
  tableOfFrame,
  tableOfLogs,
} from '.';

const tableOfDigits = (logs: Logs) => tableOfLogs(logs.map((log) => [...log].map(Number)));

function tableOf(text: string): LogTable {
  const parsed = parseScenario(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value.table;
}

/** Replays a story in the real engine, and returns the servers at its end. */
function replay(story: ProofStory) {
  const text = storyText(story, english.story);
  const compiled = compileScenario(text);
  if (!compiled.ok) throw new Error(`${JSON.stringify(compiled.error)}\n${text}`);
  const { run, end } = compiled.value;
  expect(findViolations(run, end), text).toEqual([]);
  return frameAt(createTrace(run), end).servers;
}

/** Answers the questions about a table, and checks every proof by replaying it. */
function provenAnswers(table: LogTable) {
  const answers = searchToEnd(answerLogQuestions(table));
  if (answers.possible.answer !== 'yes') return answers;
  const servers = replay(answers.possible.story);
  expect(tableOf(answers.possible.story.table).rows.flatMap(({ log }) => log)).toEqual([]);
  for (const [i, row] of table.rows.entries()) {
    const { log, role, term } = servers[i];
    expect(entriesBetween(log, table.firstIndex, log.index).map((entry) => entry.term)).toEqual(
      row.log.map((entry) => entry.term),
    );
    expect(term).toBeLessThanOrEqual(row.term ?? term);
    if (row.leader) expect([role, term]).toEqual(['leader', termsOf(table)[i]]);
  }
  for (const entry of answers.entries) {
    if (entry.fate !== 'open') continue;
    const has = (story: ProofStory) => replay(story).map(({ log }) => termAt(log, entry.index) === entry.term);
    expect([has(entry.kept), has(entry.lost)]).toEqual([true, false].map((all) => servers.map(() => all)));
  }
  return answers;
}

describe.each([
  { servers: 3, longest: 3, terms: 4 },
  { servers: 4, longest: 2, terms: 5 },
  { servers: 5, longest: 2, terms: 4 },
])('plain enumeration of $servers servers', ({ servers, longest, terms }) => {
  const inTime = reachable(Array(servers).fill(''), 1, terms, longest);
  const ever = closure(inTime);
  const tables = allTables(allLogs(longest, terms), servers);

  test('agrees on what can happen, ever and up to a given term', async () => {
    const property = fc.property(fc.nat(tables.length - 1), (i) => {
      const table = tableOfDigits(tables[i]);
      const bounded = { ...table, rows: table.rows.map((row) => ({ ...row, term: terms })) };
      const answers = [table, bounded].map((one) => searchToEnd(possibilityOf(one)).answer);
      expect(answers).toEqual([ever, inTime].map((states) => (isAmong(states, tables[i]) ? 'yes' : 'no')));
    });
    await fc.assert(property, { numRuns: runsOf(1000) });
  });

  test('agrees on who can win and on every fate, and the engine plays every proof', async () => {
    const possible = [...ever].map((key) => key.split('/'));
    const property = fc.property(fc.nat(possible.length - 1), (i) => {
      const logs = possible[i];
      const { possible: found, candidates, entries } = provenAnswers(tableOfDigits(logs));
      expect(found.answer).toBe('yes');
      expect(logs.filter((_, server) => candidates[server].canWin)).toEqual(electableLogs(logs));
      const futures = closure(reachable(logs, terms + 1, terms + 1, longest + 1));
      const leaders = [...new Set([...futures].flatMap((key) => electableLogs(key.split('/'))))];
      for (const { index, term, fate } of entries) {
        const having = leaders.filter((log) => log[index - 1] === String(term)).length;
        expect(fate).toBe(having === leaders.length ? 'safe' : having === 0 ? 'doomed' : 'open');
      }
    });
    await fc.assert(property, { numRuns: runsOf(12) });
  });
});

test('the answer says whether a table is possible, and why', () => {
  const answerTo = (text: string) => english.possibility(provenAnswers(tableOf(text)).possible);
  expect(answerTo('1 1 3 / 1 2 3 / 1')).toMatchInlineSnapshot(
    `"No. S1 and S2 both have entry 3 from term 3, but their logs differ before it. A server accepts an entry only if the previous entry matches the leader’s."`,
  );
  expect(answerTo('2 / 1 2 / 1')).toMatchInlineSnapshot(
    `"No. Term 2 begins at index 1 on S1 and at index 2 on S2. A term has only one leader, so its entries start at the same index in every log."`,
  );
  expect(answerTo('1:x←1 / 1 / 1:x←2')).toMatchInlineSnapshot(
    `"No. S1 and S3 have different commands in entry 1 from term 1. A term has only one leader, and a leader creates only one entry at each index."`,
  );
  expect(answerTo('3 / 1 / 4')).toMatchInlineSnapshot(
    `"No. The leader of term 4 must have been elected with an empty log. But 2 of the 3 servers had more up-to-date logs, with entry 1 from term 1 and entry 1 from term 3, and would have voted no. The remaining servers aren’t a majority."`,
  );
  expect(answerTo('1 / 1 / 2 / 3 / 4')).toMatchInlineSnapshot(
    `"No. The leader of term 4 must have been elected with an empty log. But 3 of the 5 servers had more up-to-date logs, with entry 1 from term 1, entry 1 from term 2, and entry 1 from term 3, and would have voted no. The remaining servers aren’t a majority."`,
  );
  expect(answerTo('1 3 3 / 1 4 6 / 1 4 4 / 1 5 / 1 4 6')).toMatchInlineSnapshot(
    `"No. S2 couldn’t have received entry 2 from term 4 in time to win term 6. If the entry had arrived early, S2 would have denied a vote that another leader needed. After that election, no leader could have sent it."`,
  );
  expect(answerTo('1 / 1 / 2 / 2 / 3')).toMatchInlineSnapshot(
    `"Yes, but it takes a later election, in term 5, that leaves no entries behind. Some servers would then be in a higher term than we assumed."`,
  );
  expect(answerTo('3 / 2 / 2 / 2 / 2')).toMatchInlineSnapshot(
    `"Yes, but it takes a later election, in term 4, that leaves no entries behind. Some servers would then be in a higher term than we assumed."`,
  );
  expect(answerTo('3, term 3 / 2 / 2 / 2 / 2')).toMatchInlineSnapshot(
    `"No. These terms and votes are impossible. The logs themselves are possible, but they need elections up to term 4."`,
  );
  expect(answerTo('1, leader / 1, leader / 1')).toMatchInlineSnapshot(
    `"Yes. Starting from empty logs, it takes 2 elections."`,
  );
  expect(answerTo('2 2 2, leader / 2 3 / 2 3')).toMatchInlineSnapshot(
    `"Yes. Starting from empty logs, it takes 2 elections."`,
  );
  expect(answerTo('1, leader, term 1 / 1, leader, term 1 / 1')).toMatchInlineSnapshot(
    `"No. S1 and S2 are each marked as the leader of term 1. A server votes only once per term, so only one candidate can get a majority."`,
  );
  expect(answerTo('1, leader, term 1 / 1 1 / 1')).toMatchInlineSnapshot(
    `"No. The logs are possible, but not with S1 as leader. A leader has every entry from its own term, and its log was at least as up-to-date as its voters’ logs."`,
  );
  expect(answerTo('1, leader, term 2 / 1, term 1 / 1, term 1')).toMatchInlineSnapshot(
    `"No. Term 2 can’t have had a leader, because only S1 has reached it. A leader needs votes from a majority, and every voter moves to the candidate’s term."`,
  );
  expect(answerTo('1 3 / 1 / 1, term 2 / 1, term 1 / 1, term 1')).toContain('because only S1 and S2 have reached it');
  expect(answerTo('1, leader, term 2 / 1, term 3 / 1, term 1')).toMatch(/^Yes/);
  expect(answerTo('1, leader / 1 1 / 1')).toMatchInlineSnapshot(
    `"Yes. Starting from empty logs, it takes 2 elections."`,
  );
  expect(answerTo('1, leader, term 1 / 1 2, leader / 1 2')).toMatchInlineSnapshot(
    `"Yes. Starting from empty logs, it takes 2 elections."`,
  );
  expect(answerTo('1, term 1 / 1, term 2, voted for S1 / 1')).toMatchInlineSnapshot(
    `"No. S2 has voted for S1 in term 2, but S1 hasn’t reached that term."`,
  );
  expect(answerTo('1 1 | / 1 / 1')).toMatchInlineSnapshot(
    `"No. The logs are possible, but entry 2 can’t be committed. Committing requires a majority to store an entry from the leader’s current term, and every later leader would then have that entry."`,
  );
  expect(answerTo('1 2 | 4 / 1 2 / 1 2 / 1 / 1 3')).toMatchInlineSnapshot(
    `"No. The logs are possible, but entry 2 can’t be committed. Committing requires a majority to store an entry from the leader’s current term, and every later leader would then have that entry."`,
  );
  expect(answerTo('1 2 | 4 / 1 2 4 / 1 2 4 / 1 / 1 3')).toMatchInlineSnapshot(
    `"Yes. Starting from empty logs, it takes 4 elections."`,
  );
  expect(answerTo('first entry 21\n甲: 3:"a" 500:x←1 / 乙: 3 / 丙: 3 4 4')).toMatchInlineSnapshot(
    `"Yes. Starting from logs that end with entry 20, it takes 3 elections."`,
  );
  expect(answerTo('servers 3')).toMatchInlineSnapshot(`"Yes, even before any server becomes the leader."`);
  // An election is under way here, so the answer can't say that none has begun.
  expect(answerTo('S1: term 1, voted for S1 / S2: term 1, voted for S1 / S3: term 0')).toBe(answerTo('servers 3'));
});

describe('assumed terms', () => {
  const logs = (servers: number) =>
    [...closure(reachable(Array(servers).fill(''), 1, 3, 2))].map((key) => key.split('/'));
  const possibleLogs = fc.constantFrom(...logs(3), ...logs(5).filter((_, i) => i % 10 === 0));
  const isPossible = (table: LogTable) => searchToEnd(possibilityOf(table)).answer === 'yes';

  test.each([
    ['1 1, leader / 1 1 1 / 1', '2 2 2'],
    ['2 2 2, leader / 2 3 / 2 3', '2 3 3'],
    ['1 1, leader / 1 2, leader / 1', '1 2 2'],
    ['1, leader / 1, term 5 / 1', '1 5 1'],
    ['1, candidate / 1 / 1', '2 1 1'],
  ])('%j: %s', (text, terms) => expect(termsOf(tableOf(text)).join(' ')).toBe(terms));

  test('a leader without a term is possible if it is so in any term', async () => {
    const property = fc.property(possibleLogs, fc.nat(), (all, who) => {
      const { rows } = tableOfDigits(all);
      const at = who % rows.length;
      const led = (given: object) => ({ firstIndex: 1, rows: rows.with(at, { ...rows[at], leader: true, ...given }) });
      const terms = [1, 2, 3, 4, 5].filter((term) => term >= (rows[at].log.at(-1)?.term ?? 1));
      if (terms.some((term) => isPossible(led({ term })))) expect(isPossible(led({})), printTable(led({}))).toBe(true);
    });
    await fc.assert(property, { numRuns: runsOf(300) });
  });

  test('from a table that is called possible, no continuation breaks a property', async () => {
    const said = fc.constantFrom('', '', '', ', leader', ', leader', ', candidate', ', term 3', ', leader, term 4');
    const moves = ['write x←# at S#', 'S# sends heartbeats', 'S# times out', 'write at S#, only to S#', 'go on'];
    const move = fc.tuple(fc.constantFrom(...moves), fc.nat(), fc.nat());
    let judged = 0;
    const rests = fc.array(fc.tuple(said, fc.nat(5)), { minLength: 5, maxLength: 5 });
    const property = fc.property(possibleLogs, rests, fc.array(move, { minLength: 12 }), (all, rest, lines) => {
      const row = (log: string, i: number) => [...log].toSpliced(rest[i][1], 0, rest[i][1] <= log.length ? '|' : '');
      const text = all.map((log, i) => `S${i + 1}: ${row(log, i).join(' ')}${rest[i][0]}`).join('\n');
      if (!parseScenario(text).ok || !isPossible(tableOf(text))) return;
      judged++;
      const whole = lines.reduce((before, [line, ...numbers]) => {
        const longer = `${before}\n${line.replace(/#/g, () => `${((numbers.pop() ?? 0) % all.length) + 1}`)}`;
        return compileScenario(longer).ok ? longer : before;
      }, text);
      const compiled = compileScenario(whole);
      expect(compiled.ok && findViolations(compiled.value.run, compiled.value.end + SECOND / 2), whole).toEqual([]);
    });
    const numRuns = IS_FULL_TEST ? 400 : 50;
    await fc.assert(property, { numRuns });
    expect(judged).toBeGreaterThan(numRuns / 20);
  });
});

test('a log that ends before the first column is not called empty', () => {
  const { candidates } = provenAnswers(tableOf('first entry 21\nA: 3\nB: 3\nC:'));
  expect(english.candidate(candidates[2])).toMatchInlineSnapshot(
    `"C can’t win. A and B vote no because the candidate’s log ends at index 20 and theirs are longer."`,
  );
});

test('the leader that committed an entry may have lost those after it', () => {
  const text = `S1: term 2
S2: 1 | 2, term 2
S3: term 2
S4: 1 1, term 1, voted for S2
S5: 1 2, leader, term 2`;
  expect(provenAnswers(tableOf(text)).possible).toMatchObject({ answer: 'yes' });
});

const fatesIn = (text: string, fate: string) =>
  provenAnswers(tableOf(text)).entries.flatMap((entry) => (entry.fate === fate ? `${entry.index}/${entry.term}` : []));

test('Figure 7', () => {
  const { possible, candidates } = provenAnswers(tableOf(scenarioExamples.figure7));
  expect(possible.answer).toBe('yes');
  expect(candidates.filter(({ canWin }) => canWin).map(({ name }) => name)).toEqual(['L', 'a', 'c', 'd']);
  expect(fatesIn(scenarioExamples.figure7, 'open')).toEqual(['10/6', '11/6', '11/7', '12/7']);
});

test('a server that cannot win now may win later', () => {
  const text = '1 2 4 / 1 2 4 / 1 3 / 1 / 1 2 2';
  expect(provenAnswers(tableOf(text)).candidates[4].canWin).toBe(false);
  expect(fatesIn(text, 'open')).toContain('3/2');
});

test('a leader that could not win again can still append, and then win', () => {
  expect(fatesIn('1, leader, term 2 / 1 1, term 3 / 1 1, term 3', 'open')).toEqual(['2/1']);
  expect(fatesIn('1, term 2 / 1 1, term 3 / 1 1, term 3', 'open')).toEqual([]);
});

test('servers that are down neither stand nor vote, but may come back', () => {
  const text = '1 2, down / 1 / -';
  expect(provenAnswers(tableOf(text)).candidates.map(english.candidate)).toMatchInlineSnapshot(`
    [
      "S1 is down.",
      "S2 can win with votes from S2 and S3.",
      "S3 can’t win. S1 is down. S2 votes no because its last entry is from term 1 and the candidate’s log is empty.",
    ]
  `);
  expect(fatesIn(text, 'open')).toEqual(['2/2']);
});

describe('a paused cluster', () => {
  const tableAt = (run: Run, time: number) => tableOfFrame(frameAt(createTrace(run), time));

  test('can happen, and what it has committed is safe', async () => {
    let judged = 0;
    const property = fc.property(
      fc.nat(),
      fc.integer({ min: 3, max: 9 }),
      fc.nat(6 * SECOND),
      (seed, servers, time) => {
        const table = tableAt(chaosProtocolRun('raft', seed, servers, time + 1) as Run, time);
        if (typeof table === 'string') return;
        judged++;
        const { possible, entries } = provenAnswers(table);
        expect(possible.answer).toBe('yes');
        for (const { index, servers, fate } of entries) {
          if (servers.some((id) => index < table.firstIndex + table.rows[id - 1].committed)) expect(fate).toBe('safe');
        }
      },
    );
    const numRuns = runsOf(60);
    await fc.assert(property, { numRuns });
    expect(judged).toBeGreaterThan(numRuns / 2);
  });

  test('is not judged where members change or a rule is off', () => {
    const config = defaultRunConfig();
    expect(tableAt(createRaftRun(1, { ...config, voters: 3 }), 0)).toBe('membersChange');
    expect(tableAt(createRaftRun(1, { ...config, options: { ...config.options, off: ['voteTwice'] } }), 0)).toBe(
      'ruleOff',
    );
  });
});

test('a leader without an entry disproves its commit only if the commit had to come first', () => {
  const answerTo = (text: string) => searchToEnd(possibilityOf(tableOf(text)));
  expect(answerTo('S1: 1 2 |\nS2: 1 2\nS3: 1 3')).toMatchObject({
    reason: { type: 'electedWithout', server: 'S3', laterTerm: 3, index: 2, term: 2 },
  });
  expect(answerTexts.possibility(answerTo('S1: 1 1 |, leader, term 5\nS2: 1 1\nS3: 1 4'))).toMatch(
    /^No.*A later leader can’t commit it just by counting replicas.*its own term/,
  );
  expect(answerTo('S1: 1 2 | 4\nS2: 1 2 4\nS3: 1 3').answer).toBe('yes');
  expect(answerTo('S1: 1 2 | 4\nS2: 1 2\nS3: 1 3')).toMatchObject({ reason: { type: 'notCommitted' } });
});
