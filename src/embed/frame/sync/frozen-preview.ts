/** A preview: a static picture whose run and time neither the reader nor the host can change. */
import { errorResult } from '../../../engine/utils';
import { commandChangesRun, type EmbedCommandType } from '../../protocol/command-parser';
import { refuseHostCommands } from '../../protocol/host-message-filter';
import type { HostMessageQueue } from '../../protocol/host-message-queue';
import type { EmbedModel } from '../embed-model';

const MOVING: readonly EmbedCommandType[] = ['play', 'seek', 'step', 'setSpeed'];

/** Freezes the embed, rejecting commands that would change the run or its playback. Returns a cleanup function. */
export function freezeEmbedAsPreview(embed: EmbedModel, inbox: HostMessageQueue): () => void {
  const { store } = embed;
  embed.set({
    options: { ...embed.state().options, role: 'preview', controls: 'none', allow: [], hotkeys: 'off' },
  });
  store.setSettings({ shortcuts: false });
  const nothing = () => undefined;
  Object.assign(store, {
    play: nothing,
    toggle: nothing,
    seek: nothing,
    stepEvent: nothing,
    stepMark: nothing,
    select: nothing,
    openRun: nothing,
    act: () => errorResult('A preview stands still.'),
  });
  Object.assign(embed, { play: nothing, toggle: nothing, show: nothing, step: () => false, goToStep: () => false });
  return refuseHostCommands(inbox, (command) =>
    commandChangesRun(command) || MOVING.includes(command.type) ? 'A preview stands still.' : null,
  );
}
