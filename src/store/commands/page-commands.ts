/** Commands for playback, clients, the view and the run. */

import { type Action, SECOND } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { putX, unusedValue } from '../../steps/requests-by-hand';
import { DEFAULT_SETTINGS, type TimeDirection, UI_SCALES, type UserSettings } from '../app-state';
import { commandTargetServer, defineActionCommand, definePanelCommand } from './cluster-commands';
import { readByHand, sendByHand, valuesByHand } from './send-by-hand';
import {
  availableEverywhere,
  availableInEmbeds,
  availableInLectures,
  type UiCommand,
  type UiCommandContext,
  type UiCommandGroup,
} from './ui-command';

function plain<Id extends string>(
  group: UiCommandGroup,
  id: Id,
  keys: readonly string[],
  run: UiCommand['run'],
  enabled: UiCommand['enabled'] = () => true,
): UiCommand<Id> {
  return { id, group, keys, acts: [], enabled, run };
}

const isPlaying = ({ store }: UiCommandContext): 0 | 1 => (store.getState().playback.playing ? 1 : 0);

const isAfterStart = ({ store }: UiCommandContext): boolean => store.time() > 0;

export const playbackUiCommands = [
  availableEverywhere({ ...plain('transport', 'play', [' ', 'k'], ({ store }) => store.toggle()), state: isPlaying }),
  availableInEmbeds(
    plain('transport', 'eventBack', ['ArrowLeft'], ({ store }) => store.stepEvent(-1, true), isAfterStart),
  ),
  availableInEmbeds(plain('transport', 'eventForward', ['ArrowRight'], ({ store }) => store.stepEvent(1, true))),
  plain('transport', 'singleBack', ['<'], ({ store }) => store.stepEvent(-1), isAfterStart),
  plain('transport', 'singleForward', ['>'], ({ store }) => store.stepEvent(1)),
  availableEverywhere(
    plain('transport', 'markBack', ['Shift+ArrowLeft'], ({ store }) => store.stepMark(-1), isAfterStart),
  ),
  availableEverywhere(plain('transport', 'markForward', ['Shift+ArrowRight'], ({ store }) => store.stepMark(1))),
  availableInLectures(
    plain('transport', 'serverBack', ['Shift+ArrowUp'], ({ store }) => store.stepBy('server', -1), isAfterStart),
  ),
  availableInLectures(
    plain('transport', 'serverForward', ['Shift+ArrowDown'], ({ store }) => store.stepBy('server', 1)),
  ),
  availableInLectures(plain('transport', 'roundBack', [';'], ({ store }) => store.stepBy('round', -1), isAfterStart)),
  availableInLectures(plain('transport', 'roundForward', ["'"], ({ store }) => store.stepBy('round', 1))),
  availableEverywhere(
    plain('transport', 'secondBack', ['j'], ({ store }) => store.seek(store.time() - SECOND), isAfterStart),
  ),
  availableEverywhere(plain('transport', 'secondForward', ['l'], ({ store }) => store.seek(store.time() + SECOND))),
  availableEverywhere(plain('transport', 'slower', ['['], ({ store }) => store.changeRate(-1))),
  availableEverywhere(plain('transport', 'faster', [']'], ({ store }) => store.changeRate(1))),
  availableInLectures(
    plain('transport', 'autoSpeed', ['Shift+a'], ({ store }) => store.setAuto(!store.getState().playback.auto)),
  ),
  plain('transport', 'loopFrom', ['('], ({ store }) => store.markLoop('from')),
  plain('transport', 'loopTo', [')'], ({ store }) => store.markLoop('to')),
  plain(
    'transport',
    'loopOff',
    ['*'],
    ({ store }) => store.setLoop(null),
    ({ store }) => store.getState().playback.loop !== null,
  ),
  definePanelCommand('transport', 'stops', 'stops', [], ['Shift+p']),
  availableInEmbeds(plain('transport', 'toStart', ['Home'], ({ store }) => store.seek(0), isAfterStart)),
  availableInEmbeds(
    plain('transport', 'toEnd', ['End'], ({ store }) => store.seek(store.getState().session.trace.horizon)),
  ),
] as const;

const write: UiCommand<'write'> = {
  id: 'write',
  group: 'client',
  keys: ['w'],
  acts: ['clientRequest'],
  enabled: (context) => clientOf(context) !== null,
  run: (context) => sendByHand(context.store, putX(unusedValue(valuesByHand(context.store.getState()), []))),
};

const clientOf = ({ store }: UiCommandContext) => store.frame().clients[store.getState().session.client - 1] ?? null;

/** Defines a read command. With `readHere`, the selected server answers from its own copy of the data. */
const read = <Id extends 'read' | 'readHere'>(id: Id): UiCommand<Id> => ({
  id,
  group: 'client',
  keys: [],
  acts: ['clientRequest'],
  enabled: (context) => {
    const { trace } = context.store.getState().session;
    const isPossible = trace.kit.operations.includes(id === 'read' ? 'get' : 'read') && !isImportedRecording(trace);
    return isPossible && clientOf(context) !== null && (id === 'read' || commandTargetServer(context) !== null);
  },
  run: (context) =>
    id === 'read' ? readByHand(context.store, null) : readByHand(context.store, commandTargetServer(context), 'stale'),
});

export const clientUiCommands = [
  availableInEmbeds(write),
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
  availableInEmbeds(plain('view', 'zoomIn', ['+', '='], (context) => zoom(context, 1))),
  availableInEmbeds(plain('view', 'zoomOut', ['-', '−'], (context) => zoom(context, -1))),
  availableInEmbeds(
    plain('view', 'zoomReset', ['0'], ({ store }) => store.setSettings({ scale: DEFAULT_SETTINGS.scale })),
  ),
  plain('view', 'diagram', ['Shift+d'], ({ store }) =>
    store.showSideView(store.getState().view.sideView === 'diagram' ? null : 'diagram'),
  ),
  availableInEmbeds(plain('view', 'theme', ['Shift+t'], nextTheme)),
  plain(
    'view',
    'lecture',
    ['s'],
    ({ openLecture }) => openLecture?.(),
    ({ openLecture }) => openLecture !== undefined,
  ),
  availableInLectures(
    plain(
      'view',
      'fullScreen',
      ['f'],
      (context) => context.toggleFullScreen?.(),
      (context) => context.toggleFullScreen !== undefined,
    ),
  ),
  definePanelCommand('view', 'settings', 'settings'),
  definePanelCommand('view', 'help', 'help', [], ['?']),
  definePanelCommand('view', 'palette', 'palette', [], ['Ctrl+k']),
  availableEverywhere(plain('view', 'close', ['Escape'], close)),
] as const;

const isSimulated = ({ store }: UiCommandContext): boolean => !isImportedRecording(store.getState().session.trace);

export const runUiCommands = [
  availableEverywhere(
    plain(
      'run',
      'undo',
      ['Ctrl+z'],
      ({ store, lecture }) => (lecture ?? store).undo(),
      ({ store, lecture }) => lecture !== undefined || store.getState().session.undoable,
    ),
  ),
  definePanelCommand('run', 'newCluster', 'newCluster'),
  definePanelCommand(
    'run',
    'timing',
    'timing',
    ['setTiming', 'setNetwork', 'setClients', 'setLink', 'setRoundTrip', 'cut', 'repair', 'hold', 'release'],
    ['o'],
  ),
  plain(
    'run',
    'branchHere',
    ['y'],
    ({ branchHere }) => branchHere?.(),
    ({ store }) => !isImportedRecording(store.getState().session.trace),
  ),
  definePanelCommand('run', 'branches', 'branches', [], ['Shift+y']),
  definePanelCommand('run', 'share', 'share'),
  plain('run', 'saveRun', [], ({ save }) => save('run'), isSimulated),
  plain('run', 'saveTrace', [], ({ save }) => save('trace'), isSimulated),
  definePanelCommand('run', 'open', 'open', [], ['Shift+o']),
  definePanelCommand('run', 'goTo', 'goTo', [], ['g']),
  definePanelCommand('run', 'traceFormat', 'traceFormat'),
] as const;
