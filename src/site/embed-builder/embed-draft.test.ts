import { beforeAll, expect, test } from 'vitest';
import { loadStory } from '../../activities/chapter/load-story';
import { listedScenariosOf, resolveScenarioByName } from '../../content/scenario-registry';
import { emptyRun } from '../../engine/protocols/default-config';
import { loadAllProtocols, loadProtocol } from '../../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { compileScenario } from '../../engine/scenario-text';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { embedRelativeUrl } from '../../engine/share/serialize-embed-options';
import { createRaftRun, movesOf, SECOND, withBookmarks } from '../../engine/sim';
import { clusterAt, createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { createNewClusterRun } from '../../store';
import { loadAllScenarios } from '../../store/loading/preload-for-address';
import {
  DEFAULT_EMBED_DRAFT,
  draftFromPageLink,
  draftFromPreview,
  draftFullPageAddress,
  draftHasSpeakerNotes,
  draftToEmbedOptions,
  embedViewsOfStory,
  protocolOfEmbedOptions,
  updateEmbedDraft,
  usualSizeOfEmbed,
} from './embed-draft';

beforeAll(() => loadAllScenarios());

const embedOf = (link: string) => {
  const { options, faults } = draftToEmbedOptions(draftFromPageLink(DEFAULT_EMBED_DRAFT, link));
  return faults.length > 0 ? faults : embedRelativeUrl(options).replace('&autoplay=1', '').replace('embed.html#', '');
};

test('a link becomes an embed of its run', () => {
  expect(embedOf('#scenario=figure-8&t=320')).toBe('scenario=figure-8&t=320');
  expect(embedOf('#story=leader-election&cue=timeout')).toBe('story=leader-election&t=cue:timeout');
  expect(embedOf('#story=leader-election')).toBe('story=leader-election');
  expect(embedOf('#challenge=first-candidate&v=7')).toBe('challenge=first-candidate&seed=7');
  expect(embedOf('#server=restart')).toBe('challenge=server-restart&seed=1');
  expect(embedOf('#write=grantVote')).toBe('challenge=write-grant-vote');
  expect(embedOf('#write=grantVote&code=S87PK')).toBe('challenge=write-grant-vote&code=S87PK');
  expect(embedOf('#servers=3&seed=9&t=40')).toBe('t=40&servers=3&seed=9');
  expect(embedOf('#protocol=paxos&scenario=duel&t=40')).toBe('protocol=paxos&scenario=duel&t=40');
  expect(embedOf('#nothing')).toEqual(['link']);
});

test('a new snippet of a run shows the logs and plays by itself, while a lesson waits for its reader', () => {
  const optionsOf = (link: string) => draftToEmbedOptions(draftFromPageLink(DEFAULT_EMBED_DRAFT, link)).options;
  expect(optionsOf('#scenario=split-vote')).toMatchObject({ views: ['cluster', 'log'], autoplay: true });
  expect(optionsOf('#story=tour').autoplay).toBe(false);
});

test('a chapter about logs is shown with them', async () => {
  const viewsOf = async (link: string) => {
    const draft = draftFromPageLink(DEFAULT_EMBED_DRAFT, link);
    const story = await loadStory('en', draft.story, draft.instant.slice('cue:'.length) || null);
    return story && draftToEmbedOptions(draft, embedViewsOfStory(story)).options.views;
  };
  expect(await viewsOf('#story=repairing-logs')).toEqual(['cluster', 'log']);
  expect(await viewsOf('#story=leader-election')).toEqual(['cluster']);
  // Only a few of its steps show logs.
  expect(await viewsOf('#story=staying-calm')).toEqual(['cluster']);
  // These chapters show the clients' writes as log entries, so they need the log view.
  expect(await viewsOf('#story=replicated-state')).toEqual(['cluster', 'log']);
  expect(await viewsOf('#story=majorities')).toEqual(['cluster', 'log']);
  expect(await viewsOf('#story=majorities&cue=plums')).toEqual(['cluster', 'log']);
});

test('whoever embeds a new cluster of any protocol need not ask it for anything', async () => {
  await loadAllProtocols();
  for (const protocol of BUILT_IN_PROTOCOL_IDS) {
    for (const seed of ['', '9']) {
      const { options } = draftToEmbedOptions({
        ...DEFAULT_EMBED_DRAFT,
        content: 'fresh',
        protocol,
        servers: '3',
        seed,
      });
      const written = decodeAnyRun(options.run ?? '');
      const trace = createTrace(written.ok ? written.value : createNewClusterRun(3, 9, () => 9));
      expect(trace.run.config.servers).toBe(3);
      extendTrace(trace, SECOND);
      expect(clusterAt(trace, SECOND).clients[0].serial, `${protocol} ${seed}`).toBeGreaterThan(0);
    }
  }
});

test('an embed is named after its protocol, however it was chosen', async () => {
  const run = encodeAnyRun(resolveScenarioByName('zab/first-leader')?.run ?? createRaftRun(1));
  const links = [
    '#protocol=paxos&scenario=duel',
    '#protocol=zab',
    `#run=${run}`,
    '#story=paxos',
    '#story=reads',
    '#servers=3',
  ];
  expect(
    links.map((link) =>
      protocolOfEmbedOptions(draftToEmbedOptions(draftFromPageLink(DEFAULT_EMBED_DRAFT, link)).options),
    ),
  ).toEqual(['paxos', 'zab', 'zab', 'paxos', 'raft', 'raft']);
});

test('the code of an embed links to the same on the full page, from the first moment', () => {
  for (const link of [
    '#scenario=figure-8&t=320',
    '#protocol=paxos&scenario=duel&t=40',
    '#story=leader-election&cue=timeout',
    '#story=leader-election',
    '#challenge=first-candidate&v=7',
    '#server=restart',
    '#puzzle=two-votes',
    '#write=grantVote',
    '#write=grantVote&code=S87PK',
    '#servers=3&seed=9&t=40',
    '#servers=5',
  ]) {
    expect(draftFullPageAddress(draftToEmbedOptions(draftFromPageLink(DEFAULT_EMBED_DRAFT, link)).options)).toBe(link);
  }
});

test('a scenario begins where it is to be watched from, and a new cluster at 500 ms', async () => {
  expect(embedOf('#scenario=split-vote')).toBe('scenario=split-vote&t=95');
  const leaders = updateEmbedDraft(draftFromPageLink(DEFAULT_EMBED_DRAFT, '#scenario=figure-8&t=320'), {
    scenario: 'two-leaders',
  });
  expect(leaders.instant).toBe('115');
  await loadProtocol('paxos');
  expect(updateEmbedDraft(leaders, { scenario: 'paxos/duel' }).instant).toBe('25');
  expect(updateEmbedDraft(leaders, { content: 'story' }).instant).toBe('');
  expect(updateEmbedDraft(leaders, { content: 'fresh' }).instant).toBe('500');
  expect(updateEmbedDraft(leaders, { instant: '12' }).instant).toBe('12');
});

test('another link keeps the chosen appearance', () => {
  const draft = { ...DEFAULT_EMBED_DRAFT, width: '360', kind: 'react' } as const;
  expect(draftFromPageLink(draft, '#scenario=figure-8')).toMatchObject({
    width: '360',
    kind: 'react',
    scenario: 'figure-8',
  });
});

test('a new frame is taller if its run has more servers', () => {
  const runs = [5, 7].map((servers) => ({ run: encodeAnyRun(emptyRun('raft', 1, servers)) }));
  expect([...runs, { servers: 7 }].map((options) => usualSizeOfEmbed(options).height)).toEqual([470, 566, 566]);
});

test('a run starts before its first move, unless the author takes a later moment from the preview', () => {
  const actions = [2, 3].map((server) => ({ at: server * 450_200, action: { type: 'crash', server } }) as const);
  const moved = { ...createRaftRun(1), actions };
  const link = `#run=${encodeAnyRun(moved)}`;
  const startOf = (link: string) => draftFromPageLink(DEFAULT_EMBED_DRAFT, link).instant;
  expect([`${link}&t=2000`, `${link}&t=300`].map(startOf)).toEqual(['800', '300']);
  expect(startOf(`#run=${encodeAnyRun(createRaftRun(1))}&t=2000`)).toBe('2000');
  expect(
    startOf(
      `#run=${encodeAnyRun(withBookmarks(moved, [{ at: 400_000, name: 'Calm', caption: '', notes: '' }]))}&t=2000`,
    ),
  ).toBe('400');
  expect(draftFromPreview(DEFAULT_EMBED_DRAFT, `${link}&t=2000`).instant).toBe('2000');
});

test.each([createRaftRun(1), emptyRun('zab', 1, 5)])('the notes of bookmarks are published only on request', (run) => {
  const linkWith = (notes: string) =>
    encodeAnyRun(withBookmarks(run, [{ at: 0, name: 'Start', caption: 'Look', notes }]));
  const draft = draftFromPageLink(DEFAULT_EMBED_DRAFT, `#run=${linkWith('Ask the back row')}`);
  expect(draftHasSpeakerNotes(draft)).toBe(true);
  expect(draftToEmbedOptions(draft).options.run).toBe(linkWith(''));
  expect(draftToEmbedOptions({ ...draft, notes: true }).options.run).toBe(linkWith('Ask the back row'));
  expect(draftHasSpeakerNotes(draftFromPageLink(DEFAULT_EMBED_DRAFT, `#run=${linkWith('')}`))).toBe(false);
});

test('a part of a tour is embedded alone, and keeps its range when another step is taken from the preview', () => {
  const draft = draftFromPageLink(DEFAULT_EMBED_DRAFT, '#story=tour-2&cue=on-majority&to=figure-8');
  expect(embedRelativeUrl(draftToEmbedOptions(draft).options)).toContain(
    'story=tour-2&t=cue:on-majority&to=cue:figure-8',
  );
  const { options } = draftToEmbedOptions(draftFromPreview(draft, '#story=tour-2&cue=rival'));
  expect(embedRelativeUrl(options)).toContain('t=cue:rival&from=cue:on-majority&to=cue:figure-8');
  expect(draftFullPageAddress(options)).toBe('#story=tour-2&cue=rival');
});

test('a typed lesson links to its step in the reader without its notes', () => {
  const scenario = compileScenario('servers 3\n> One\nnote secret\n> Two\nelect S1');
  if (!scenario.ok) throw new Error('faulty');
  const draft = draftFromPageLink(DEFAULT_EMBED_DRAFT, `#story=own&run=${encodeAnyRun(scenario.value.run)}&cue=2`);
  const { options } = draftToEmbedOptions(draft);
  expect(draftFullPageAddress(options)).toBe(`#story=own&run=${options.run}&cue=2`);
  expect(decodeAnyRun(options.run ?? '')).toMatchObject({ value: { text: expect.not.stringContaining('secret') } });
});

test('every scenario starts before the moves that lead to its climax, and skips only an election that’s over', async () => {
  await loadAllProtocols();
  for (const { id, open } of BUILT_IN_PROTOCOL_IDS.flatMap(listedScenariosOf)) {
    const { run, climax, start } = open();
    const { t } = draftToEmbedOptions(updateEmbedDraft(DEFAULT_EMBED_DRAFT, { scenario: id })).options;
    const time = (t?.type === 'time' && t.at) || (start ?? 0);
    expect(time, id).toBeLessThan(climax ?? 1);
    const missed = movesOf(run).filter(({ at }) => at > 0 && at <= time);
    if (missed.length === 0) continue;
    const trace = createTrace(run);
    extendTrace(trace, time);
    expect([missed.length, missed[0].actions[0].action.type], id).toEqual([1, 'expireTimer']);
    expect(
      trace.marks.filter(({ type, at }) => type === 'leader' && at <= time),
      id,
    ).toHaveLength(1);
  }
});

test('a scenario’s link from where the sandbox stops starts over, and 0 is the very beginning', () => {
  const end = formatLinkTime(resolveScenarioByName('paxos/duel')!.until);
  expect(embedOf(`#protocol=paxos&scenario=duel&t=${end}`)).toBe('protocol=paxos&scenario=duel&t=25');
  expect(embedOf('#protocol=paxos&scenario=duel&t=0')).toBe('protocol=paxos&scenario=duel&t=0.001');
});
