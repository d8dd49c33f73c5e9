/** In Firefox and WebKit, the contents of every dialog, sheet, and menu can be seen or scrolled to. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { range } from 'd3';
import { encodeAnyRun } from '../src/engine/protocols/run-link.ts';
import { compressUserCode } from '../src/engine/share/compress-text.ts';
import { threeSites } from '../src/figure/live-cluster.ts';
import type { PanelId } from '../src/store/app-state.ts';
import { editorAddress } from '../src/store/route.ts';
import { LECTURES_KEY } from '../src/store/stored-keys.ts';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers.ts';
import { en } from '../src/testing/wording';
import { createUserProtocolRun } from '../src/user-code/protocols/run-user-protocol.ts';
import { PAGES } from './all-pages.ts';
import { openFirefox, openWebKit } from './browser-engines.ts';
import { linkTo, quietRun, withWrites } from './helpers.ts';
import { createScreen, type Screen } from './overlay-screen.ts';

const SIZES = { desktop: { width: 1280, height: 720 }, phone: { width: 390, height: 664 } };

const LECTURE = {
  format: 'raftarium-lecture',
  version: 1,
  name: 'Week 3',
  steps: [{ type: 'chapter', chapter: 'leader-election', cue: 'wins' }],
};

/** Some menus and items appear only once the reader has saved a lecture or replaced a draft. */
const STORED = {
  'raftarium.settings': { version: 1, language: 'en', motion: 'reduce' },
  [LECTURES_KEY]: [{ id: 'week3', file: JSON.stringify(LECTURE) }],
  'raftarium.replaced-code': { commitEntries: [{ source: '// mine', at: 0 }] },
};

const SANDBOX = linkTo(withWrites(quietRun(), 500, 600), 1000);
const SERVER = '[data-server="1"] .hit';
const LESSON = `${threeSites(en.stage.sites.examples)}\n> Go.\nname go\nelect S1`;
const LOST_REPLIES = 'servers 3\nelect S1\n> Go.\nname go\nwrite x←tea at S1, replies lost';
const [sites] = lessonOrThrow(LESSON).scenes;

/** The title of each of the sandbox's panels. */
const PANELS: Readonly<Record<PanelId, string>> = {
  ...en.panels.panels,
  machine: en.panels.panels.machine(1),
  why: en.app.regions.why,
  palette: en.search.title,
};

/** Opens a panel from the command palette, and checks it. */
async function checkPanel(screen: Screen, panel: PanelId): Promise<void> {
  await screen.press('k', { ctrlKey: true });
  if (panel !== 'palette') await screen.click(en.commands[panel === 'write' ? 'compose' : panel].label);
  await screen.checkDialog(PANELS[panel]);
}

/** How to reach the overlays that each file in `src` renders. */
const VISITS: Readonly<Record<string, (screen: Screen) => Promise<void>>> = {
  'ui/MenuButton.tsx': async (screen) => {
    const others = [
      ['#teach=week3', 'main h1'],
      ['embed.html?seed=3', '[aria-haspopup]'],
      ['embed.html?challenge=near-tie', 'button'],
    ];
    for (const [address, selector] of [...Object.values(PAGES).flat(), ...others]) {
      // A selector can't reach into a figure's shadow root, so only its first part is used.
      await screen.open(address, selector.split(/ (?![^(]*\))/)[0]);
      await screen.crawl();
    }
    // These buttons appear only after the reader has done something.
    await screen.open('#story=snapshots', '.tour__sentence');
    await screen.press('End');
    await screen.click(en.tour.explore);
    await screen.checkMenu();
    await screen.open('#puzzle=raft');
    await screen.click(en.unwinnable.giveUp, en.unwinnable.start);
    await screen.waitFor('.depth-chart tr:not(.is-open)');
    await screen.click(en.unwinnable.stop, en.unwinnable.switchOff);
    await screen.checkMenu();
    await screen.open(SANDBOX);
    await screen.rightClick(SERVER);
    await screen.click(en.app.byHand.menu);
    await screen.checkMenu();
  },
  'site/overlays/ActivePanel.tsx': async (screen) => {
    await screen.open(SANDBOX);
    await screen.press('1');
    for (const panel of Object.keys(PANELS) as PanelId[]) {
      if (panel === 'makeFigure') continue;
      await checkPanel(screen, panel);
      await screen.close();
    }
    // This panel stays open only if the conversion fails, here because the notes are too long.
    const bookmarks = range(1, 41).map((i) => ({ at: i * 10_000, name: '', caption: '', notes: 'x'.repeat(2000) }));
    await screen.open(linkTo({ ...quietRun(), bookmarks }, 400));
    await checkPanel(screen, 'makeFigure');
    // Lectures and code exercises position their sheets differently.
    await screen.open('#lecture=tour&cue=asks');
    await screen.press('o', { shiftKey: true });
    await screen.checkDialog(PANELS.timing);
    await screen.open('#write=grantVote', '.cm-editor');
    await screen.click(en.userFunction.hunt, en.noticeBundle.safety.open);
    await screen.checkDialog(PANELS.safety);
  },
  'site/shell/search/SearchDialog.tsx': async (screen) => {
    await screen.open('#learn', 'main h1');
    await checkPanel(screen, 'palette');
  },
  'site/shell/glossary/GlossaryText.tsx': async (screen) => {
    await screen.open('#question=committed-or-applied', '.term');
    await screen.crawl();
  },
  'site/chapters/ShortcutList.tsx': async (screen) => {
    await screen.open('#story=tour');
    await screen.press('?');
    await screen.checkDialog(en.lectureEditor.keys.title);
  },
  'site/lecture/EditSlideDialog.tsx': async (screen) => {
    await screen.open('#lecture=tour&cue=asks');
    await screen.press('F2');
    await screen.checkDialog(en.lectureEditor.slide.title);
  },
  'views/RenameDialog.tsx': async (screen) => {
    await screen.open('#scenarios', '.scenario-card', { 'raftarium.example.1700000000000': '# Mine\nservers 3' });
    await screen.click(en.scenarioList.more('Mine'));
    await screen.checkMenu();
    await screen.click(en.scenarioList.rename);
    await screen.checkDialog(en.scenarioList.rename);
  },
  'presenting/share/Share.tsx': async (screen) => {
    await screen.open('#example');
    await screen.click(en.editor.actions.share);
    for (const destination of Object.values(en.share.destinations)) {
      await screen.click(destination);
      await screen.checkDialog(en.share.title, destination);
    }
  },
  'presenting/ClassDialog.tsx': async (screen) => {
    await screen.open('#example');
    await screen.click(en.editor.actions.menu, en.editor.actions.class);
    await screen.checkDialog(en.teach.classroom.title);
  },
  'presenting/AddToLecture.tsx': async (screen) => {
    await screen.open('#story=leader-election');
    await screen.click(en.app.few.more, en.pages.story.addToLecture);
    await screen.checkDialog(en.lectureEditor.addTo);
  },
  'tools/export/TimelineExport.tsx': async (screen) => {
    // A phone's timeline has no Export button.
    if (screen.size === SIZES.phone) return;
    await screen.open(`${SANDBOX}&show=timeline`);
    await screen.click(en.tables.timeline.export.open);
    await screen.checkDialog(en.tables.timeline.export.title);
  },
  'tools/sequence/SequenceExportDialog.tsx': async (screen) => {
    await screen.open(`${SANDBOX}&view=diagram`, '.sequence');
    await screen.click(en.diagram.export.open);
    await screen.checkDialog(en.diagram.export.title);
  },
  'tools/log-report/LogReportDialog.tsx': async (screen) => {
    await screen.open(SANDBOX);
    await checkPanel(screen, 'open');
    await screen.fill(
      ['candidate', 'leader'].map((role) => `raft2020/06/21 11:58:53 INFO: 1 became ${role} at term 2`).join('\n'),
    );
    await screen.click(en.panels.open.go);
    await screen.checkDialog(en.logReport.page.title);
  },
  'activities/user-protocol/UserProtocolRunner.tsx': async (screen) => {
    const run = createUserProtocolRun({ source: '// theirs', code: compressUserCode('// theirs') }, 1, 3);
    await screen.open(`#protocol=own&run=${encodeAnyRun(run)}`, 'dialog');
    await screen.checkDialog(en.userProtocol.brings);
  },
  'views/StageMenu.tsx': async (screen) => {
    for (const address of ['#protocol=paxos', '#lecture=tour&cue=asks', 'embed.html?seed=3']) {
      await screen.open(address);
      await screen.rightClick(SERVER);
      await screen.checkMenu();
    }
  },
  'views/SiteMenus.tsx': async (screen) => {
    await screen.open(linkTo(sites.run, sites.end / 1000));
    await screen.click(en.stage.sites.examples[0]);
    await screen.checkMenu();
  },
  'activities/editor/useTableEditor.tsx': async (screen) => {
    await screen.open('#example');
    await screen.press('Enter', { on: '.table-editor [aria-haspopup]' });
    await screen.checkMenu();
  },
  'site/editor/useLabelEditor.tsx': async (screen) => {
    await screen.open(editorAddress(LOST_REPLIES, 'go'));
    await screen.click(en.editor.labels.title(en.stage.verdicts.arrows.targets.entry('S2', 1)));
    await screen.checkMenu();
  },
  'site/editor/useTeachingDialogs.tsx': async (screen) => {
    const { teaching, step } = en.editor;
    for (const name of [teaching.addNote, teaching.addQuestion]) {
      await screen.open(editorAddress(LOST_REPLIES, 'go'));
      await screen.click(...(screen.size === SIZES.phone ? [step.menu] : []), name);
      await screen.checkDialog(name);
    }
  },
  'site/editor/EditorPicture.tsx': async (screen) => {
    await screen.open(editorAddress(LESSON, 'go'));
    await screen.rightClick(SERVER);
    await screen.checkMenu();
  },
};

test('every file that renders an overlay has a visit', () => {
  const files = globSync('**/*.tsx', { cwd: 'src', exclude: ['**/*.test.tsx', 'ui/{Dialog,Menu,SideSheet}.tsx'] })
    .filter((file) =>
      /<[Dd]ialog\b|<SideSheet\b|<Menu\b|\srole="(dialog|menu)"/.test(readFileSync(`src/${file}`, 'utf8')),
    )
    .map((file) => file.replaceAll('\\', '/'));
  expect(Object.keys(VISITS).sort()).toEqual(files.sort());
});

for (const [engine, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit }))
  for (const [device, size] of Object.entries(SIZES))
    test(`in ${engine} on a ${device}, every overlay shows its contents`, async ({ baseURL }) => {
      test.setTimeout(1_200_000);
      const tab = await open();
      if (tab === null) return test.skip(true, `${engine} is not installed.`);
      try {
        const screen = createScreen(tab, baseURL ?? '', size, STORED);
        for (const [file, visit] of Object.entries(VISITS)) await test.step(file, () => visit(screen));
      } finally {
        await tab.close();
      }
    });
