import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { situationSentences as en } from '../../i18n/en/explanations/situations';
import { describeInLines } from '../../picture/stage/describe-marks';
import { commitAcrossSites } from '../../steps/narration/across-sites';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { runFromJson, runToJson } from '../share/run-json';
import { decodeRun, encodeRun } from '../share/run-link';
import { isLinkCut, type Run, simulateRaftRun } from '../sim';
import { createTrace, extendTrace } from '../trace/trace-operations';
import { type ContinuedRun, compileScenario, continueRun, lessonOfRun, notesOfLesson } from '.';

const LAYOUT = `servers 5
site Virginia: S1 S2
site Ohio: S3 S4
site Oregon: S5
round trip Virginia Ohio 12 ms
round trip Ohio Oregon 50 ms
round trip Virginia Oregon 70 ms
`;

function compiled(text: string) {
  const result = compileScenario(text);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

/** The milliseconds from the leader's last append to its commit, read from the simulator's transitions. */
function commitTime({ run, end }: { run: Run; end: number }): number | null {
  let [appended, committed] = [0, 0];
  simulateRaftRun(run, end + 2_000_000, ({ at, before, after }) => {
    if (before?.role !== 'leader' || after?.role !== 'leader') return;
    if (after.log.index > before.log.index) appended = at;
    if (after.commitIndex > before.commitIndex) committed = at;
  });
  return committed > appended && appended > 0 ? Math.round((committed - appended) / 1000) : null;
}

function reasonOf({ run, end }: { run: Run; end: number }, server: number): string {
  const trace = createTrace(run);
  extendTrace(trace, end);
  const { index, appendedAt, commit } = trace.writes.at(-1)!;
  const sites = commitAcrossSites(trace, server, index, appendedAt, commit!) ?? undefined;
  return en.committed(
    { write: 'x', server, isByRules: true, took: commit!.at - appendedAt, sites } as never,
    undefined as never,
  );
}

test.each([
  ['elect S1', 1, 12, 'S1 needs one copy outside Virginia, and Ohio is nearest.'],
  ['elect S1\ncrash Ohio', 1, 70, 'With Ohio down, the third copy had to come from Oregon.'],
  ['elect S1\ncut between Virginia and Ohio', 1, 70, 'With Ohio out of reach, the third copy had to come from Oregon.'],
  ['crash Virginia\nelect S3', 3, 50, 'With Virginia down, the third copy had to come from Oregon.'],
  ['elect S5', 5, 50, 'S5 needs two copies outside Oregon, and Ohio is nearest.'],
])('after “%s”, a write at S%i commits in %i ms', (lines, leader, milliseconds, reason) => {
  const scene = compiled(`${LAYOUT}${lines}\nwrite x=1 at S${leader}`);
  expect(commitTime(scene)).toBe(milliseconds);
  expect(reasonOf(scene, leader).replaceAll('\u00a0', ' ')).toBe(`x committed in ${milliseconds} ms. ${reason}`);
});

test('a site that’s down isn’t blamed if the commit would have gone just as far with it', () => {
  const scene = compiled(`servers 7\nsite A: S1\nsite B: S2 S3\nsite C: S4 S5 S6 S7
round trip A B 27 ms\nround trip A C 38 ms\nround trip B C 11 ms\nelect S1\ncrash B\nwrite x=1 at S1`);
  expect(reasonOf(scene, 1)).toMatch(/38\sms. S1 needs three copies outside A, and the fourth copy had to come from C/);
});

test('a majority that’s completed in the leader’s own site is put down to an acknowledgment', () => {
  const scene = compiled(`${LAYOUT}round trip Virginia Virginia 60 ms\nelect S1\ncrash S4\nwrite x=1 at S1`);
  expect(reasonOf(scene, 1)).toMatch(/60\sms. The acknowledgment that made a majority came from within Virginia.$/);
});

const TWO_SITES = 'servers 5\nsite East: S1 S2 S3\nsite West: S4 S5\nround trip East West 12 ms\n';

test('of two sites, the smaller can’t commit without the larger', () => {
  expect(commitTime(compiled(`${TWO_SITES}elect S4\ncrash East\nwrite x=1 at S4`))).toBeNull();
  expect(commitTime(compiled(`${TWO_SITES}elect S1\nisolate East\nwrite x=1 at S1`))).toBe(1);
  expect(commitTime(compiled(`${TWO_SITES}round trip East East 4 ms\nelect S1\nwrite x=1 at S1`))).toBe(4);
});

test('in any layout, and in either language, a commit takes the round trip to the nearest majority', async () => {
  const layouts = fc.record({
    homes: fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 3, maxLength: 9 }),
    trips: fc.array(fc.integer({ min: 2, max: 140 }), { minLength: 25, maxLength: 25 }),
    leader: fc.nat(8),
    isChinese: fc.boolean(),
  });
  await fc.assert(
    fc.property(layouts, ({ homes, trips, isChinese, ...drawn }) => {
      const names = isChinese
        ? ['北京', '上海', '呼和浩特', '广州', '机房5']
        : ['Paris', 'New York', 'us-east-1', 'B', 'dc5'];
      const used = [...new Set(homes)];
      const leader = drawn.leader % homes.length;
      const trip = (a: number, b: number) => (a === b ? 1 : trips[5 * Math.min(a, b) + Math.max(a, b)]);
      const members = (site: number) => homes.flatMap((home, i) => (home === site ? `S${i + 1}` : [])).join(' ');
      const lines = [
        isChinese ? `${homes.length} 个节点` : `servers ${homes.length}`,
        ...used.map((site) => (isChinese ? `机房 ${names[site]}：` : `site ${names[site]}: `) + members(site)),
        ...used.flatMap((a) =>
          used
            .filter((b) => a < b)
            .map(
              (b) =>
                `${isChinese ? '往返' : 'round trip'} ${names[a]} ${names[b]} ${trip(a, b)} ${isChinese ? '毫秒' : 'ms'}`,
            ),
        ),
        `elect S${leader + 1}`,
        'write x=1',
      ];
      const others = homes.filter((_, i) => i !== leader).map((home) => trip(home, homes[leader]));
      expect(commitTime(compiled(lines.join('\n')))).toBe(
        others.sort((a, b) => a - b)[Math.floor(homes.length / 2) - 1],
      );
    }),
    { numRuns: 60 },
  );
});

test('a site’s name stands for its servers in both languages', () => {
  const actionsOf = (lines: string) => compiled(`${LAYOUT}elect S1\n${lines}`).run.actions;
  const listed = actionsOf('crash S3 S4\nrestart S3 S4\ncut S1 S2 | S3 S4 S5\nheal\ncut between S1 S2 and S5');
  expect(
    actionsOf('crash Ohio\nrestart ohio\npartition Virginia | Ohio Oregon\nheal\ncut between Virginia and Oregon'),
  ).toEqual(listed);
  expect(
    actionsOf('Ohio 宕机\nOhio 重启\n分区 Virginia | Ohio Oregon\n网络恢复\n切断 Virginia 和 Oregon 之间'),
  ).toEqual(listed);
});

test('isolated sites stay connected inside, and rejoin one at a time', () => {
  const { run, end } = compiled(
    `${LAYOUT}isolate Ohio\nisolate Oregon\nisolate Virginia\nrejoin Oregon\nrejoin Virginia`,
  );
  const { network } = simulateRaftRun(run, end);
  expect([isLinkCut(network, 3, 4), isLinkCut(network, 1, 3), isLinkCut(network, 1, 5)]).toEqual([false, true, false]);
});

test.each([
  [LAYOUT.replace('S5', 'S5 S1'), { type: 'twoSites', line: 4, server: 'S1' }],
  [LAYOUT.replace('S3 S4', 'S3'), { type: 'noSite', server: 'S4' }],
  [`${LAYOUT}elect S1\nadd S6`, { type: 'addToSite', line: 9, server: 'S6' }],
  [`${LAYOUT}elect S1\nadd S6 to Iowa`, { type: 'addToSite', line: 9 }],
  [`${LAYOUT}elect S1\nadd S5 to Ohio`, { type: 'twoSites', line: 9 }],
  [LAYOUT.replace('round trip Ohio Oregon 50 ms\n', ''), { type: 'noRoundTrip', site: 'Ohio', other: 'Oregon' }],
  [LAYOUT.replace('site Oregon', 'site S5'), { type: 'siteIsServer', line: 4 }],
  [LAYOUT.replace('site Oregon', 'site ohio'), { type: 'siteTwice', line: 4 }],
  [LAYOUT.replace('Ohio 12', 'Iowa 12'), { type: 'unknownSites', line: 5 }],
  [LAYOUT.replace('round trip Ohio', '> Three sites\nround trip Ohio'), { type: 'lateRoundTrip', line: 8 }],
  [`${LAYOUT}elect Ohio`, { type: 'siteNotServer', site: 'Ohio' }],
])('a mistake in the sites is named: %#', (text, error) => {
  expect(compileScenario(text)).toMatchObject({ ok: false, error });
});

const actionsIn = (text: string) => compiled(text).run.actions;

test.each([
  ['australia-southeast1'],
  ['East US 2'],
  ['US East (Ohio)'],
  ["Xi'an", 'Xi’an'],
  ['呼和浩特'],
  ['和田'],
  ['मुंबई'],
  ['Zu\u0308rich', 'Zürich'],
  ['2'],
  ['2', 'Site 2'],
  ['2', '机房2'],
])('a site can be named %s', (name, called = name) => {
  const sceneWith = (declared: string, site: string) => `servers 5
site East US: S1 S2 S3
site ${declared}: S4 S5
round trip between ${site} and East US 20 ms
往返 East US和${site}之间 30 毫秒
elect S1
isolate ${site}
rejoin ${site}
切断${site}和East US之间
repair between East US and ${site}
扣住 ${site} 到 S1 的消息
delay S1 to ${site} 5 ms
${site} 宕机
restart ${site}`;
  const { run, notes } = compiled(sceneWith(name, called));
  expect([run.actions, notes]).toEqual([actionsIn(sceneWith('Far', 'Far')), []]);
  expect(run.config.sites?.[1].name).toBe(name.normalize());
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
});

test.each([
  ['delay East West 30 ms', 'S1 S2 S3', 'S4 S5'],
  ['loss between East and West 50%', 'S1 S2 S3', 'S4 S5'],
  ['duplication S1 West 50%', 'S1', 'S4 S5'],
  ['delay East <-> West 30 ms', 'S1 S2 S3', 'S4 S5'],
  ['loss between S1, S4 and S2 50%', 'S1 S4', 'S2'],
  ['loss S1 S4 and S2 S5 50%', 'S1 S4', 'S2 S5'],
  ['延迟 East 和 West 之间 30 毫秒', 'S1 S2 S3', 'S4 S5'],
  ['丢包率 S1、S4 与 S2 之间 50%', 'S1 S4', 'S2'],
  ['loss between West and all 5%', 'S4 S5', 'all'],
  ['delay West 30 ms', 'S4', 'S5'],
  ['loss S1, S2 and S3 50%', 'S1 S2 S3', 'S1 S2 S3'],
])('“%s” changes the links that a cut between %s and %s breaks', (line, one, other) => {
  const linksOf = (last: string) =>
    new Set(
      actionsIn(TWO_SITES + last).flatMap(({ action }) => ('from' in action ? `${action.from}${action.to}` : [])),
    );
  expect(linksOf(line)).toEqual(linksOf(`cut between ${one} and ${other}`));
});

test('a run from compiler 7 still gets the steps in which a setting also changed each side', () => {
  const text = 'servers 3\nloss between S1 S2 and S3 5%\n> S1 wins.\nelect S1';
  const { run } = compiled(text.replace('and ', ''));
  expect(lessonOfRun({ ...run, text, compiler: 7 })?.scenes[0].steps).toHaveLength(1);
  expect(lessonOfRun({ ...run, text })).toBeNull();
});

const LED = `${LAYOUT}elect S5\nwrite x=1\n`;

test.each([
  'add S6 S7 to Oregon',
  'add S6 and S7 in oregon',
  '加入 S6 S7 到 Oregon',
  '把 S6 和 S7 加入 Oregon',
  '在 Oregon 添加 S6、S7',
])('after “%s”, the site has three servers', (line) => {
  const { run, end } = compiled(`${LED}${line}\nremove Virginia\nwrite x=2`);
  expect(commitTime({ run, end })).toBe(1);
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
  expect(actionsIn(`${LED}${line}\ncrash Oregon`)).toEqual(actionsIn(`${LED}${line}\ncrash S5 S6 S7`));
});

test('a button can add a server to a site, and the next one finds it there', () => {
  const { run, end } = ['add S6 to Oregon', 'crash Oregon'].reduce<ContinuedRun>((before, line) => {
    const result = continueRun(before.run, before.end, line);
    return result.ok ? result.value : expect.fail(result.error.type);
  }, compiled(LED));
  expect(simulateRaftRun(run, end).hosts.flatMap(({ id, status }) => (status === 'up' ? [] : id))).toEqual([5, 6]);
});

test('a site with a single server can grow', () => {
  const { run } = compiled('servers 1\nsite Cork: S1\nelect S1\nwrite x=1\nadd S2 to Cork');
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
});

const THREE_SITES = 'servers 3\nsite Cork: S1\nsite San Jose: S2\nsite Perth: S3\n';

test.each([
  ['servers 5\nsite DC1: 3 nodes\nsite DC2: 2 nodes', 'siteLine', 2],
  ['servers 5\nsite Cork: S1 S2\nsite East US 2: 3', 'siteLine', 3],
  ['servers 5\nsite australia-southeast1: 3 nodes', 'siteLine', 2],
  ['servers 3\nsite Cork S1 S2 S3', 'siteLine', 2],
  ['servers 3\nregion eu-west-1: S1 S2 S3', 'siteLine', 2],
  ['servers 3\nCork: S1, S2, S3', 'siteWord', 2],
  ['Dublin: S1 S2\nLondon: S3', 'siteWord', 1],
  ['3 个节点\n北京：S1 S2 S3', 'siteWord', 2],
  ['site Dublin: S1 S2\nsite London: S3\nround trip Dublin London 11 ms', 'siteFirst', 1],
  ['机房 北京：S1 S2\n机房 上海：S3', 'siteFirst', 1],
  ['site Cork: a b c\na: 1\nb: 1\nc: 1', 'siteFirst', 1],
  ['5 个节点\n机房 北京：3 个节点\n机房 上海：2 个节点', 'siteLine', 2],
  [`${THREE_SITES}round trip Cork Perth: 250 ms`, 'roundTripLine', 5],
  [`${THREE_SITES}RTT Cork Perth 250ms`, 'roundTripLine', 5],
  [`${THREE_SITES}Cork -> Perth: 250 ms`, 'roundTripLine', 5],
  [`${THREE_SITES}Cork to Perth 250 ms`, 'roundTripLine', 5],
  [`${THREE_SITES}| From | To | Latency |\n|---|---|---|\n| Cork | Perth | 250 |`, 'roundTripLine', 7],
  [`${THREE_SITES}| | Cork | Perth |\n|---|---|---|\n| Cork | - | 250 |\n| Perth | 250 | - |`, 'roundTripLine', 5],
  ['\tCork\tSan Jose\tPerth\nCork\t\t140\t250\nSan Jose\t140\t\t190\nPerth\t250\t190', 'roundTripLine', 1],
  ['  Cork Lima Perth\nCork 0 140 250\nLima 140 0 190\nPerth 250 190 0', 'roundTripLine', 1],
  ['城市,北京,上海,广州\n北京,-,30,42\n上海,30,-,28\n广州,42,28,-', 'roundTripLine', 1],
  ['3 个节点\n机房 北京：S1\n机房 上海：S2 S3\n北京到上海 30 毫秒', 'roundTripLine', 4],
  ['servers 3\nelection timeout: 1000ms', 'unknownLine', 2],
  ['servers 3\nelect S1\nsite Cork: S1 S2 S3', 'lateSetup', 3],
  ['servers 3\nsites 2', 'siteLine', 2],
  ['servers 3\n选举超时 1000', 'unknownLine', 2],
  [`${THREE_SITES}S4 joins Cork`, 'unknownLine', 5],
  ['DC1: 1 1\nDC2: 1 - 1\nDC3: 1', 'hole', 2],
])('%j gets the error %s', (text, type, line) => {
  expect(compileScenario(text)).toMatchObject({ ok: false, error: { type, line } });
});

const FAR = `${THREE_SITES}round trip Cork San Jose 10 ms\nround trip San Jose Perth 270 ms\nround trip Cork Perth 280 ms\n`;

test.each([
  [`${FAR}elect S1`, { type: 'shortTimeouts', line: 7, text: '280' }],
  [`${FAR}round trip Cork San Jose 20 ms`, { type: 'shortTimeouts', line: 7, text: '280' }],
  ['servers 3\ndelay 100 ms', { type: 'shortTimeouts', line: 2, text: '200' }],
  [`${FAR}选举超时 1000 毫秒`, { type: 'sameTimeouts', line: 8, hint: '1000-2000' }],
])('the author of %j is warned about endless elections, until they take the advice', (text, note) => {
  const notesOf = (typed: string) => notesOfLesson(lessonOrThrow(typed), {});
  const notes = notesOf(text);
  expect(notes).toMatchObject([note]);
  expect(notesOf(`${text}\ntimeout ${notes[0].hint} ms`)).toEqual([]);
  expect(notesOf(`${text}\n超时时间 全部 ${notes[0].hint} 毫秒`)).toEqual([]);
});

test('servers that are named like sites are still rows', () => {
  const { run } = compiled('site 1: 1 1\nsite 2: 1\nsite 3: 1');
  expect([run.config.sites, run.config.servers]).toEqual([undefined, 3]);
});

test('links, files, buttons, and screen readers keep the sites', () => {
  const { run, end } = compiled(`${LAYOUT}elect S1`);
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
  expect(runFromJson(runToJson(run))).toEqual({ ok: true, value: run });
  const continued = continueRun(run, end, 'crash Ohio');
  expect(continued.ok && continued.value.run.actions.slice(-2).map(({ action }) => action)).toEqual([
    { type: 'crash', server: 3 },
    { type: 'crash', server: 4 },
  ]);
  const moment = { trace: createTrace(run), time: end, view: { arrangement: 'ring', look: 'pane' } } as const;
  const said = describeInLines(moment, { texts: loadAllTextsSync('en').stage })
    .join(' ')
    .replaceAll('\u00a0', ' ');
  expect(said).toContain(
    'Site Ohio has S3 and S4. A round trip to Virginia takes 12 ms. A round trip to Oregon takes 50 ms.',
  );
  expect(said).not.toContain('Slow');
});

test.each(['Washington, D.C.', '2', '2 West', 'N. Virginia', 'The Dalles', '华盛顿，特区'])(
  'a site named %s works wherever Ohio does',
  (name) => {
    const lines = [
      'priority Ohio 0',
      'focus Ohio',
      'write x=1, only to Ohio',
      'hold Ohio to Oregon',
      'cut Virginia | Ohio',
      'heal',
      'add S6 to Ohio',
      'Ohio crashes',
      'Ohio 重启',
      'wipe Ohio',
    ];
    const text = `${LED}${lines.join('\n')}`;
    const [named, usual] = [text.replaceAll('Ohio', name), text].map(compiled);
    expect([named.run.actions, named.view]).toEqual([usual.run.actions, usual.view]);
    expect(decodeRun(encodeRun(named.run))).toEqual({ ok: true, value: named.run });
  },
);

test.each([
  ['Trinidad and Tobago', 'and'],
  ['AT&T', '&'],
  ['nobody', 'nobody'],
])('the name %s is refused because of “%s”', (name, part) => {
  expect(compileScenario(LAYOUT.replaceAll('Ohio', name))).toMatchObject({
    error: { type: 'siteName', line: 3, part },
  });
});
