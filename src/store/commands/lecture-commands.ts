/**
 * Lecture commands, including the keys on a presenter's remote. Their keys conflict with the page's commands, so
 * they're kept out of that registry and load with the lecture or the help panel.
 */

import { clusterMovesOf, makeMove } from './cluster-moves';
import { UI_COMMAND_REGISTRY, type UiCommandId, uiCommandById } from './registry';
import { type KeyPress, unclaimedShortcutKey } from './shortcuts';
import type { LectureControls, UiCommand, UiCommandContext, UiCommandGroup } from './ui-command';

function lecture<Id extends string>(id: Id, keys: readonly string[], what: keyof LectureControls) {
  return {
    id,
    keys,
    enabled: ({ lecture }: UiCommandContext): boolean => lecture !== undefined,
    run: ({ lecture }: UiCommandContext): void => lecture?.[what]?.(),
  };
}

export const LECTURE_COMMANDS = [
  lecture('slideNext', ['PageDown', 'ArrowRight', 'ArrowDown', 'Enter', ' '], 'next'),
  lecture('slideBack', ['PageUp', 'ArrowLeft', 'ArrowUp', 'Backspace', 'Shift+ '], 'back'),
  lecture('slideAgain', ['Shift+Enter'], 'again'),
  lecture('slideFirst', ['Home'], 'first'),
  lecture('slideLast', ['End'], 'last'),
  lecture('black', ['b', '.'], 'black'),
  lecture('presenter', ['s'], 'presenter'),
  lecture('focusServer', ['o'], 'focus'),
  lecture('laser', ['l'], 'laser'),
  lecture('ink', ['d'], 'ink'),
  lecture('wipe', ['e'], 'wipe'),
  lecture('qr', ['q'], 'qr'),
  lecture('editSlide', ['F2'], 'edit'),
] as const;

export type LectureCommandId = (typeof LECTURE_COMMANDS)[number]['id'];

const ABOUT_CLUSTER: readonly UiCommandGroup[] = ['server', 'network', 'message', 'client'];

/** The sandbox's commands that work in a lecture. */
const OTHERS = UI_COMMAND_REGISTRY.filter(
  ({ group, acts, also }) => ABOUT_CLUSTER.includes(group) || acts.length > 0 || also?.includes('lecture'),
);

const WITHOUT_CLUSTER: readonly UiCommandId[] = ['play', 'slower', 'faster', 'fullScreen', 'close'];

/** Commands that don't apply while several clusters are shown. */
export const SINGLE_CLUSTER_ONLY_COMMAND_IDS: ReadonlySet<string> = new Set([
  ...OTHERS.map(({ id }) => id).filter((id) => !WITHOUT_CLUSTER.includes(id)),
  'focusServer',
]);

interface LectureEntry extends Pick<UiCommand<UiCommandId | LectureCommandId>, 'id' | 'keys' | 'enabled' | 'run'> {
  /** The command whose permission this one needs, if not its own. */
  readonly needs?: UiCommandId;
}

/** A panel would cover the slide, so the P key does what the Partition button does. */
const PARTITION_NOW: LectureEntry = {
  id: 'partition',
  keys: ['p'],
  needs: 'heal',
  enabled: ({ store }) => !clusterMovesOf(store)[2].refusal,
  run: ({ store }) => makeMove(store, clusterMovesOf(store)[2]),
};

/** With nothing selected, C crashes the leader if there is one, which is what a class usually asks about. */
const CRASH: LectureEntry = {
  ...uiCommandById('crash'),
  enabled: ({ store }) => store.getState().view.selection !== null || !clusterMovesOf(store)[0].refusal,
  run: (context, key) => {
    const { store } = context;
    const [{ target }] = clusterMovesOf(store);
    if (store.getState().view.selection === null) store.select({ type: 'server', id: Number(target) });
    const crash = uiCommandById('crash');
    if (crash.enabled(context)) crash.run(context, key);
  },
};

const OWN: readonly LectureEntry[] = [...LECTURE_COMMANDS, PARTITION_NOW];
const TAKEN = OWN.flatMap(({ keys }) => keys);

/** If the lecture uses a letter itself, the sandbox's command for that letter needs Shift. */
const keyInLecture = (key: string) => (TAKEN.includes(key) && /^[a-z]$/.test(key) ? `Shift+${key}` : key);

const BY_KEY = new Map<string, LectureEntry>([
  ...OTHERS.flatMap((entry) => entry.keys.map((key) => [keyInLecture(key), entry] as const)),
  ...[...OWN, CRASH].flatMap((entry) => entry.keys.map((key) => [key, entry] as const)),
]);

/**
 * Returns the lecture command for a key press, along with the key's name, or null if it isn't a shortcut.
 *
 * @param shortcuts whether single-character shortcuts are on. Space and named keys, such as PageDown, work either way.
 */
export function lectureCommandForKey(
  press: KeyPress,
  shortcuts: boolean,
): { readonly entry: LectureEntry; readonly key: string } | null {
  const key = unclaimedShortcutKey(press);
  const entry = key === null ? undefined : BY_KEY.get(key);
  if (key === null || entry === undefined || (/^(Shift\+)?\S$/.test(key) && !shortcuts)) return null;
  return { entry, key };
}
