/** Commands for playback, clients, the view and the run. */

import { type Action, SECOND } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { canBecomeFigure } from '../../steps/drafts/why-no-steps';
import { putX, unusedValue } from '../../steps/requests-by-hand';
import { DEFAULT_SETTINGS, type TimeDirection, UI_SCALES, type UserSettings } from '../app-state';
import { commandTargetServer, defineActionCommand, definePanelCommand } from './cluster-commands';
import { canSendByHand, readByHand, readOf, sendByHand, valuesByHand } from './send-by-hand';
import type { UiCommand, UiCommandContext, UiCommandGroup } from './ui-command';

const commandsOf =
  (group: UiCommandGroup) =>
  <Id extends string>(
    id: Id,
    keys: readonly string[],
    also: UiCommand['also'],
    run: UiCommand['run'],
    enabled: UiCommand['enabled'] = () => true,
  ): UiCommand<Id> => ({ id, group, keys, also, acts: [], enabled, run });

const [transport, view, run] = [commandsOf('transport'), commandsOf('view'), commandsOf('run')];

/** Where a command works besides the sandbox. */
const [EMBED, LECTURE, BOTH] = [['embed'], ['lecture'], ['embed', 'lecture']] as const;

const isPlaying = ({ store }: UiCommandContext): 0 | 1 => (store.getState().playback.playing ? 1 : 0);

const isAfterStart = ({ store }: UiCommandContext): boolean => store.time() > 0;

export const playbackUiCommands = [
  { ...transport('play', [' ', 'k'], BOTH, ({ store }) => store.toggle()), state: isPlaying },
  transport('eventBack', ['ArrowLeft'], EMBED, ({ store }) => store.stepEvent(-1, true), isAfterStart),
  transport('eventForward', ['ArrowRight'], EMBED, ({ store }) => store.stepEvent(1, true)),
  transport('singleBack', ['<'], [], ({ store }) => store.stepEvent(-1), isAfterStart),
  transport('singleForward', ['>'], [], ({ store }) => store.stepEvent(1)),
  transport('markBack', ['Shift+ArrowLeft'], BOTH, ({ store }) => store.stepMark(-1), isAfterStart),
  transport('markForward', ['Shift+ArrowRight'], BOTH, ({ store }) => store.stepMark(1)),
  transport('serverBack', ['Shift+ArrowUp'], LECTURE, ({ store }) => store.stepBy('server', -1), isAfterStart),
  transport('serverForward', ['Shift+ArrowDown'], LECTURE, ({ store }) => store.stepBy('server', 1)),
  transport('roundBack', [';'], LECTURE, ({ store }) => store.stepBy('round', -1), isAfterStart),
  transport('roundForward', ["'"], LECTURE, ({ store }) => store.stepBy('round', 1)),
  transport('secondBack', ['j'], BOTH, ({ store }) => store.seek(store.time() - SECOND), isAfterStart),
  transport('secondForward', ['l'], BOTH, ({ store }) => store.seek(store.time() + SECOND)),
  transport('slower', ['['], BOTH, ({ store }) => store.changeRate(-1)),
  transport('faster', [']'], BOTH, ({ store }) => store.changeRate(1)),
  transport('autoSpeed', ['Shift+a'], LECTURE, ({ store }) => store.setAuto(!store.getState().playback.auto)),
  transport('loopFrom', ['('], [], ({ store }) => store.markLoop('from')),
  transport('loopTo', [')'], [], ({ store }) => store.markLoop('to')),
  transport(
    'loopOff',
    ['*'],
    [],
    ({ store }) => store.setLoop(null),
    ({ store }) => store.getState().playback.loop !== null,
  ),
  definePanelCommand('transport', 'stops', 'stops', [], ['Shift+p']),
  transport('toStart', ['Home'], EMBED, ({ store }) => store.seek(0), isAfterStart),
  transport('toEnd', ['End'], EMBED, ({ store }) => store.seek(store.getState().session.trace.horizon)),
] as const;

const write: UiCommand<'write'> = {
  id: 'write',
  also: EMBED,
  group: 'client',
  keys: ['w'],
  acts: ['clientRequest'],
  enabled: ({ store }) => canSendByHand(store, putX('')),
  run: (context) => sendByHand(context.store, putX(unusedValue(valuesByHand(context.store.getState()), []))),
};

const clientOf = ({ store }: UiCommandContext) => store.frame().clients[store.getState().session.client - 1] ?? null;

/** Defines a read command. With `readHere`, the selected server answers from its own copy of the data. */
const read = <Id extends 'read' | 'readHere'>(id: Id): UiCommand<Id> => ({
  id,
  group: 'client',
  keys: [],
  acts: ['clientRequest'],
  operation: id === 'read' ? 'get' : 'read',
  enabled: (context) => {
    if (id === 'read') return canSendByHand(context.store, readOf('x', 'log'));
    const server = commandTargetServer(context);
    return server !== null && canSendByHand(context.store, readOf('x', 'stale'), server);
  },
  run: (context) =>
    id === 'read' ? readByHand(context.store, null) : readByHand(context.store, commandTargetServer(context), 'stale'),
});

export const clientUiCommands = [
  write,
  read('read'),
  read('readHere'),
  defineActionCommand('client', {
    id: 'crashClient',
    keys: ['Shift+k'],
    acts: ['crashClient', 'restartClient'],
    state: (context) => (clientOf(context)?.crashed ? 1 : 0),
    action: (context): Action | null => {
      const client = clientOf(context);
      return client === null ? null : { type: client.crashed ? 'restartClient' : 'crashClient', client: client.id };
    },
  }),
  definePanelCommand('client', 'compose', 'write', ['clientRequest'], ['Shift+w']),
] as const;

const THEMES: readonly UserSettings['theme'][] = ['auto', 'light', 'dark', 'projector'];

function nextTheme({ store }: UiCommandContext): void {
  const { theme } = store.getState().settings;
  store.setSettings({ theme: THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] });
}

function zoom({ store }: UiCommandContext, direction: TimeDirection): void {
  const { scale } = store.getState().settings;
  const next = direction > 0 ? UI_SCALES.find((other) => other > scale) : UI_SCALES.findLast((other) => other < scale);
  store.setSettings({ scale: next ?? scale });
}

/**
 * Closes the topmost item, which is the log report, a panel, a notice, the diagram, the selection, or else the
 * Algorithm pane, which follows the selection. In a lecture with no panel open, the lecture decides what to close.
 */
function close({ store, lecture }: UiCommandContext): void {
  const { panel, notice, sideView, report, comparison } = store.getState().view;
  if (lecture !== undefined && panel === null) lecture.close();
  else if (report?.isOpen) store.showReport({ ...report, isOpen: false });
  else if (panel !== null) store.showPanel(null);
  else if (notice !== null) store.dismissNotice();
  else if (sideView === 'diagram') store.showSideView(null);
  else if (store.getState().view.selection !== null) store.select(null);
  else if (sideView !== null) store.showSideView(null);
  else if (comparison !== null) store.closeComparison();
}

export const viewUiCommands = [
  definePanelCommand('view', 'why', 'why', [], ['e']),
  definePanelCommand('view', 'safety', 'safety', [], ['Shift+s']),
  definePanelCommand('view', 'ask', 'ask', [], ['Shift+q']),
  definePanelCommand('view', 'inspector', 'inspector'),
  definePanelCommand('view', 'legend', 'legend', [], ['Shift+l']),
  view('zoomIn', ['+', '='], EMBED, (context) => zoom(context, 1)),
  view('zoomOut', ['-', '−'], EMBED, (context) => zoom(context, -1)),
  view('zoomReset', ['0'], EMBED, ({ store }) => store.setSettings({ scale: DEFAULT_SETTINGS.scale })),
  view('diagram', ['Shift+d'], [], ({ store }) =>
    store.showSideView(store.getState().view.sideView === 'diagram' ? null : 'diagram'),
  ),
  view('theme', ['Shift+t'], EMBED, nextTheme),
  view(
    'lecture',
    ['s'],
    [],
    ({ openLecture }) => openLecture?.(),
    ({ openLecture }) => openLecture !== undefined,
  ),
  view(
    'fullScreen',
    ['f'],
    LECTURE,
    (context) => context.toggleFullScreen?.(),
    (context) => context.toggleFullScreen !== undefined,
  ),
  definePanelCommand('view', 'settings', 'settings'),
  definePanelCommand('view', 'help', 'help', [], ['?']),
  definePanelCommand('view', 'palette', 'palette', [], ['Ctrl+k']),
  view('close', ['Escape'], BOTH, close),
] as const;

const isSimulated = ({ store }: UiCommandContext): boolean => !isImportedRecording(store.getState().session.trace);

export const runUiCommands = [
  run(
    'undo',
    ['Ctrl+z'],
    BOTH,
    ({ store, lecture }) => (lecture ?? store).undo(),
    ({ store, lecture }) => lecture !== undefined || store.getState().session.undoable,
  ),
  definePanelCommand('run', 'newCluster', 'newCluster'),
  definePanelCommand(
    'run',
    'timing',
    'timing',
    ['setTiming', 'setNetwork', 'setClients', 'setLink', 'setRoundTrip', 'cut', 'repair', 'hold', 'release'],
    ['o'],
  ),
  run('branchHere', ['y'], [], ({ branchHere }) => branchHere?.(), isSimulated),
  definePanelCommand('run', 'branches', 'branches', [], ['Shift+y']),
  definePanelCommand('run', 'share', 'share'),
  {
    ...definePanelCommand('run', 'makeFigure', 'makeFigure'),
    enabled: ({ store }: UiCommandContext) => canBecomeFigure(store.getState().session.trace),
  },
  run('saveRun', [], [], ({ save }) => save('run'), isSimulated),
  run('saveTrace', [], [], ({ save }) => save('trace'), isSimulated),
  definePanelCommand('run', 'open', 'open', [], ['Shift+o']),
  definePanelCommand('run', 'goTo', 'goTo', [], ['g']),
  definePanelCommand('run', 'traceFormat', 'traceFormat'),
] as const;
