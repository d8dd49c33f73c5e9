/**
 * Commands of a lecture, including the keys of a presenter remote. They are not in the registry of the page because
 * their keys differ, and load with the lecture or the help.
 */

import { UI_COMMAND_REGISTRY, type UiCommandId } from './registry';
import { type KeyPress, unclaimedShortcutKey } from './shortcuts';
import type { LectureControls, UiCommand, UiCommandContext } from './ui-command';

function lecture<Id extends string>(id: Id, keys: readonly string[], what: keyof LectureControls) {
  return {
    id,
    keys,
    enabled: ({ lecture }: UiCommandContext): boolean => lecture !== undefined,
    run: ({ lecture }: UiCommandContext): void => lecture?.[what](),
  };
}

export const LECTURE_COMMANDS = [
  lecture('cueNext', ['PageDown', 'ArrowRight', 'ArrowDown', 'Enter'], 'next'),
  lecture('cueBack', ['PageUp', 'ArrowLeft', 'ArrowUp', 'Backspace'], 'back'),
  lecture('cueFirst', ['Home'], 'first'),
  lecture('cueLast', ['End'], 'last'),
  lecture('black', ['b', '.'], 'black'),
  lecture('presenter', ['s'], 'presenter'),
  lecture('focusServer', ['o'], 'focus'),
  lecture('laser', ['l'], 'laser'),
  lecture('ink', ['d'], 'ink'),
  lecture('wipe', ['e'], 'wipe'),
  lecture('qr', ['q'], 'qr'),
] as const;

export type LectureCommandId = (typeof LECTURE_COMMANDS)[number]['id'];

const OTHERS = UI_COMMAND_REGISTRY.filter(({ also }) => also?.includes('lecture'));

const WITHOUT_CLUSTER: readonly UiCommandId[] = ['play', 'slower', 'faster', 'fullScreen', 'close'];

/** What has no meaning while several clusters are shown. */
export const SINGLE_CLUSTER_ONLY_COMMAND_IDS: ReadonlySet<string> = new Set([
  ...OTHERS.map(({ id }) => id).filter((id) => !WITHOUT_CLUSTER.includes(id)),
  'focusServer',
]);

interface LectureEntry extends Pick<UiCommand<UiCommandId | LectureCommandId>, 'id' | 'keys' | 'enabled' | 'run'> {}

const BY_KEY = new Map<string, LectureEntry>(
  [...OTHERS, ...LECTURE_COMMANDS].flatMap((entry: LectureEntry) => entry.keys.map((key) => [key, entry] as const)),
);

/**
 * Returns the lecture command for a key, with the key; null when the key is not ours.
 *
 * @param shortcuts whether single-character shortcuts are on; the keys of a remote always work
 */
export function lectureCommandForKey(
  press: KeyPress,
  shortcuts: boolean,
): { readonly entry: LectureEntry; readonly key: string } | null {
  const key = unclaimedShortcutKey(press);
  const entry = key === null ? undefined : BY_KEY.get(key);
  if (key === null || entry === undefined || (key.length === 1 && !shortcuts)) return null;
  return { entry, key };
}
