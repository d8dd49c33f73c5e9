/** Wherever a story appears, it gets the same verdict on whether its start is possible and whether safety broke. */
import * as fc from 'fast-check';
import { act, type ReactNode } from 'react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { ask, draw, drawSequenceDiagram, linkTo, readRun } from '../..';
import { previewOf } from '../../activities/editor/preview';
import { drawRun } from '../../cli/draw-run';
import { findViolations } from '../../engine/invariants';
import { possibilityOf, searchToEnd } from '../../engine/log-questions';
import { hasImpossibleStart } from '../../engine/log-questions/impossible-start';
import { compileScenario } from '../../engine/scenario-text';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { figureTextsIn } from '../../i18n/figure-texts';
import { EditorPicture } from '../../site/editor/EditorPicture';
import { AskPanel } from '../../site/overlays/AskPanel';
import { StoreProvider } from '../../store/store-hooks';
import { StagePane } from '../../views/StagePane';
import * as workers from '../../workers';
import { createMainThreadWorkerPort } from '../../workers/main-thread-port';
import { createFakeEnvironment } from '../fake-environment';
import { enableReactAct } from '../react-act';
import { runsOf } from '../seeded-sample';
import { createStrictRoot } from '../strict-root';
import { en } from '../wording';

// happy-dom has no workers.
beforeEach(() => {
  const pool = vi.spyOn(workers, 'createBrowserWorkerPool');
  pool.mockImplementation(() => workers.createWorkerPool(1, createMainThreadWorkerPort));
  return () => pool.mockRestore();
});

enableReactAct();

const server = fc.constantFrom('S1', 'S2', 'S3');

const row = fc
  .tuple(fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 3 }), fc.constantFrom('', '', ' |', ', leader'))
  .map(([terms, suffix]) => `${terms.sort().join(' ')}${suffix}`);

const start = fc.oneof(
  fc.tuple(row, row, row).map((rows) => rows.map((one, i) => `S${i + 1}: ${one}`).join('\n')),
  fc
    .constantFrom('fsync-before-reply', 'election-restriction', 'one-vote-per-term', 'persistent-term', 'truncation')
    .map((rule) => `without ${rule}\nservers 3\nelect S1`),
);

const line = fc.oneof(
  server.map((one) => `${one} times out`),
  fc.tuple(server, server).map(([one, other]) => `${one} times out, only to ${other}`),
  server.map((one) => `write x=1, only to ${one}`),
  server.map((one) => `write x=2\ncrash all\nrestart all\nelect ${one}`),
  server.map((one) => `crash ${one}`),
  fc.constant('wait 400 ms'),
);

/** A story keeps only the lines that can run. */
const story = fc
  .tuple(start, fc.array(line, { minLength: 2, maxLength: 5 }))
  .map(([first, lines]) =>
    lines.reduce((text, next) => (compileScenario(`${text}\n${next}`).ok ? `${text}\n${next}` : text), first),
  );

interface Verdict {
  readonly isImpossible: boolean;
  readonly isBroken: boolean;
}

const NOTES = [en.stage.impossibleStart(false), en.stage.impossibleStart(true), en.stage.wipedDisk];

const saysImpossible = (shown: string) => NOTES.some((note) => shown.replace(/\s+/g, ' ').includes(note));

const answersNo = (shown: string) => shown.includes(`${en.answer.questions.possible}No`);

const wordsOf = (svg: string) => svg.replace(/<(desc|style)>.*?<\/\1>/gs, '').replace(/<[^>]*>/g, ' ');

async function verdictOfPage(page: ReactNode, link: string | null, isReady: (host: Element) => boolean) {
  const { store } = createFakeEnvironment();
  const opened = link === null ? null : readRun(link);
  if (opened) store.openRun(opened.run, opened.time);
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>{page}</StoreProvider>
      </TextsProvider>,
    ),
  );
  do await act(() => vi.dynamicImportSettled());
  while (!isReady(host));
  const shown = host.textContent;
  const isBroken = host.querySelector('.broken-mark') !== null;
  await act(() => root.unmount());
  store.dispose();
  return { shown, verdict: { isImpossible: saysImpossible(shown), isBroken } };
}

/** A picture marks only the damage that it still shows, so `draw` may leave a violation unmarked. */
async function verdictsOf(text: string): Promise<Record<string, Partial<Verdict>>> {
  const { run, time } = readRun(text);
  const link = linkTo(run, time);
  const { preview } = previewOf(text);
  if (preview === null) throw new Error('The story has no preview.');
  const props = {
    onTable: () => {},
    text,
    onEdit: null,
    onStep: () => {},
    areQuestionsOpen: true,
    onUndo: null,
    fault: null,
  };
  const editor = await verdictOfPage(
    <EditorPicture preview={preview} cursor={{ line: 99 }} {...props} />,
    null,
    (host) =>
      host.querySelector('.story-editor__answers') !== null && host.querySelector('[aria-busy="true"]') === null,
  );
  const panel = await verdictOfPage(<AskPanel />, link, (host) => host.querySelector('[aria-busy="true"]') === null);
  const asked = (given: string, step?: 'last'): Verdict => {
    const { possible, happened = [] } = ask(given, step && { step });
    return { isImpossible: possible.answer === 'no', isBroken: happened.some(({ what }) => what === 'breaks') };
  };
  const ofDiagram = (shown: string): Verdict => ({
    isImpossible: saysImpossible(shown),
    isBroken: shown.includes('Safety violation'),
  });
  const ofPicture = (svg: string) => ({
    isImpossible: saysImpossible(wordsOf(svg)),
    ...(/A leader is missing|Two leaders in|Different commands|Same index and term/.test(wordsOf(svg)) && {
      isBroken: true,
    }),
  });
  return {
    editor: editor.verdict,
    'the editor’s answer': { isImpossible: answersNo(editor.shown) },
    sandbox: (await verdictOfPage(<StagePane view={{}} />, link, () => true)).verdict,
    'the sandbox’s answer': { isImpossible: answersNo(panel.shown) },
    ask: asked(text, 'last'),
    'ask about a link': asked(link),
    draw: ofPicture(draw(text)),
    'draw from a link': ofPicture(await drawRun({ run, time, lesson: null }, { format: 'cluster' })),
    diagram: ofDiagram(wordsOf(drawSequenceDiagram(text))),
    Mermaid: ofDiagram(drawSequenceDiagram(text, { format: 'mermaid' }).replaceAll('<br/>', ' ')),
  };
}

/** The verdict by the full search and the safety monitor. */
function truthOf(text: string): Verdict {
  const compiled = compileScenario(text);
  if (!compiled.ok) throw new Error(compiled.error.type);
  const { table, run, end } = compiled.value;
  return {
    isImpossible: searchToEnd(possibilityOf(table)).answer === 'no',
    isBroken: findViolations(run, end).length > 0,
  };
}

const dissentersIn = (verdicts: Record<string, Partial<Verdict>>, truth: Verdict): string[] =>
  Object.entries(verdicts).flatMap(([name, { isImpossible, isBroken = truth.isBroken }]) =>
    isImpossible === truth.isImpossible && isBroken === truth.isBroken ? [] : name,
  );

const COUNTEREXAMPLE = 'S1: 1 4 4 |\nS2: 1 4 4\nS3: 1 5\ncrash S1\nS3 times out';

const EXAMPLES = [
  COUNTEREXAMPLE,
  'S1: 3\nS2: 1\nS3: 4\ncrash S1',
  'S1: 2\nS2: 1\nS3: 1\nS1 times out',
  'S1: 2, term 2\nS2: 1\nS3: 1\nS1 times out',
  'S1: 1 2\nS2: 1 2\nS3: 1 3\nelect S3',
  'without fsync-before-reply\nservers 3\nelect S1\nwrite k=7\ncrash all\nrestart all\nelect S3',
];

test('the editor, the sandbox, ask, draw, and the diagram agree', { timeout: 120_000 }, async () => {
  await fc.assert(
    fc.property(story, async (text) => {
      fc.pre(compileScenario(text).ok && readRun(text).time > 0);
      const truth = truthOf(text);
      expect(dissentersIn(await verdictsOf(text), truth)).toEqual([]);
      // With every rule on, only an impossible start can break safety.
      if (truth.isBroken && !text.startsWith('without')) expect(truth.isImpossible).toBe(true);
    }),
    { numRuns: EXAMPLES.length + runsOf(60), examples: EXAMPLES.map((text) => [text]) },
  );
});

test('a wiped disk gets its caveat everywhere, but only once safety breaks', async () => {
  const elected = 'servers 3\nelect S1 by S2';
  expect(dissentersIn(await verdictsOf(`${elected}\nwipe S3`), { isImpossible: false, isBroken: false })).toEqual([]);
  const broken = await verdictsOf(`${elected}\nwipe S2\nS3 times out, only to S2`);
  expect(dissentersIn(broken, { isImpossible: true, isBroken: true })).toEqual([]);
  expect(ask(`${elected}\nwipe S2`, { step: 'last' }).possible.why).toContain('loses its disk');
});

test('a planted disagreement is found', async () => {
  const note = vi.spyOn(figureTextsIn('en').stage, 'impossibleStart').mockReturnValue('');
  onTestFinished(() => note.mockRestore());
  expect(dissentersIn(await verdictsOf(COUNTEREXAMPLE), truthOf(COUNTEREXAMPLE))).toEqual([
    'editor',
    'sandbox',
    'draw',
    'draw from a link',
    'diagram',
    'Mermaid',
  ]);
});

test('a run that has lost its text keeps its verdict', () => {
  const verdicts = EXAMPLES.slice(0, 3).map((text) => hasImpossibleStart({ ...readRun(text).run, text: undefined }));
  expect(verdicts).toEqual([true, true, false]);
});
