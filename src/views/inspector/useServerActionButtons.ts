import type { InspectorTexts } from '../../i18n';
import { commandSuitsProtocol, type UiCommandId, uiCommandById, useAppState } from '../../store';
import type { IconName } from '../../ui';

type Word = keyof InspectorTexts['app']['server']['buttons'];

export interface ServerActionButton {
  readonly id: UiCommandId;
  readonly icon: IconName;
  /** The short label for each of the two states. */
  readonly word: readonly [Word, Word];
}

const BUTTONS: readonly ServerActionButton[] = [
  { id: 'crash', icon: 'power', word: ['crash', 'restart'] },
  { id: 'freeze', icon: 'pause', word: ['pause', 'resume'] },
  { id: 'expireTimer', icon: 'timer', word: ['timeout', 'timeout'] },
  { id: 'isolate', icon: 'isolate', word: ['isolate', 'rejoin'] },
  { id: 'refuse', icon: 'hand', word: ['no', 'yes'] },
  { id: 'transfer', icon: 'hand', word: ['transfer', 'transfer'] },
  { id: 'membership', icon: 'network', word: ['remove', 'join'] },
  { id: 'compact', icon: 'save', word: ['compact', 'compact'] },
  { id: 'wipe', icon: 'disk', word: ['wipe', 'wipe'] },
  { id: 'machine', icon: 'clock', word: ['machine', 'machine'] },
];

/** All that can be done to a server, as far as its protocol knows them. */
export function useServerActionButtons(only?: readonly UiCommandId[]): readonly ServerActionButton[] {
  const kit = useAppState(({ session }) => session.trace.kit);
  return BUTTONS.filter(({ id }) => (only?.includes(id) ?? true) && commandSuitsProtocol(uiCommandById(id), kit));
}
