/**
 * Keeps embeds with the same `sync` value showing the same thing. The exceptions are an audience embed, whose changes
 * stay local until another embed acts, and a preview, which never moves.
 */

import { RUN_LIMITS } from '../../../engine/share/run-limits';
import { isRecord } from '../../../engine/utils';
import {
  createWindowSync,
  hashStoreState,
  openWindowChannel,
  randomWindowId,
  STORE_SYNC_PARSERS,
  type StoreSync,
  type SyncValueParser,
  syncStoreAcrossWindows,
  type WindowSync,
} from '../../../presenting/sync';
import type { StepPosition } from '../../../steps/step';
import { parseStepPosition } from '../../../steps/step-position';
import { filterHostMessages, refuseHostCommands } from '../../protocol/host-message-filter';
import type { HostMessageQueue } from '../../protocol/host-message-queue';
import { detectSpeakerWindow } from '../../slides/speaker-window';
import type { EmbedModel } from '../embed-model';
import { freezeEmbedAsPreview } from './frozen-preview';
import { createAudienceSync } from './receive-only-sync';
import { parseSyncedContent, syncEmbedContent } from './sync-content';

/** If an embed hears from no other embed for this long, it publishes its own state. */
const PUBLISH_DELAY_MS = 350;
/** After being alone for this long, an embed counts as the first one, and later embeds follow it. */
const FIRST_PEER_DELAY_MS = 2000;

/**
 * Joins the synced embeds or freezes as a preview, depending on the options. Call it before handling any messages from
 * the host. Returns a cleanup function.
 */
export function joinSyncGroup(embed: EmbedModel, inbox: HostMessageQueue): () => void {
  const { sync: name, role } = embed.state().options;
  const where = name === null || role !== null ? 'elsewhere' : detectSpeakerWindow(window);
  if (role === 'preview' || where === 'upcoming') return freezeEmbedAsPreview(embed, inbox);
  if (name === null) return () => undefined;
  if (embed.state().exercisePlayer !== null) {
    console.warn(`Raftarium: nothing is followed as "${name}": everybody predicts by themselves.`);
    return () => undefined;
  }
  const wire = openWindowChannel(`embed.${name}`);
  if (wire === null) {
    console.warn(`Raftarium: nothing is followed as "${name}": this frame has no origin that it shares with another.`);
    return () => undefined;
  }
  const { store } = embed;
  const sync = createWindowSync({
    id: randomWindowId(),
    role: role ?? 'presenter',
    wire,
    readers: {
      ...STORE_SYNC_PARSERS,
      content: parseSyncedContent,
      place: parseSyncedPosition,
      hall: LECTURE_READER,
    },
    digest: () => hashStoreState(store),
    now: () => store.now(),
  });
  const onLeave = () => sync.leave();
  window.addEventListener('pagehide', onLeave);
  const ends = [
    keepWith(embed, sync, where === 'current', inbox),
    watchLecture(embed, sync),
    refuseHostCommands(inbox, (command) =>
      command.type === 'load' && command.options.challenge !== null
        ? 'A synced embed cannot show a challenge, because everybody makes their own prediction.'
        : null,
    ),
    () => window.removeEventListener('pagehide', onLeave),
    sync.close,
  ];
  return () => {
    for (const end of ends) end();
  };
}

function keepWith(embed: EmbedModel, all: WindowSync, isEcho: boolean, inbox: HostMessageQueue): () => void {
  const { store, visibility } = embed;
  const audience = embed.state().options.role === 'audience' ? createAudienceSync(all, store.now) : null;
  const sync = audience?.sync ?? all;
  const following: StoreSync = syncStoreAcrossWindows(
    store,
    sync,
    () => !visibility.isVisible(),
    () => runsOf(embed),
  );
  const place = watchPlace(embed, sync);
  const stopContent = syncEmbedContent(embed, sync, (content) => {
    place.quietly(() => following.quietly(() => embed.show(content)));
    const position = sync.value('place') as SyncedPosition | undefined;
    if (position !== undefined) place.follow(position);
  });
  // An audience embed keeps playing by itself, but only the instructor's embed decides where to pause.
  const isLed = () =>
    audience?.hasLocalChanges() === false && [...all.peers().values()].some(({ role }) => role !== 'audience');
  const positionListeners = new Set<() => void>();
  embed.copies = {
    drivesPlayback: () => following.drivesPlayback() && !isLed(),
    hasOthers: () => all.peers().size > 0,
    hasJoined: () => joined,
    quietly: following.quietly,
    lecture: () => all.value('hall') as string | null | undefined,
    sendLecture: (address) => {
      if (audience === null && address !== (all.value('hall') ?? null)) all.set({ hall: address });
    },
    positionListeners,
  };
  let joined = false;
  const messageFilter = filterHostMessages(inbox, isEcho);
  const shown = () => ({ ...following.shown(), ...place.shown() });
  const timers = [
    setTimeout(() => {
      sync.offer(shown());
      messageFilter.open(!joined);
    }, PUBLISH_DELAY_MS),
    setTimeout(() => {
      if (sync.peers().size === 0) sync.set(shown());
    }, FIRST_PEER_DELAY_MS),
  ];
  const stop = sync.subscribe((changed) => {
    // When this embed first joins the others, turn automatic speed on or off to match them.
    if (changed.includes('run') && !joined)
      store.setAuto((sync.value('time') as { auto?: boolean } | undefined)?.auto === true);
    if (changed.includes('run')) joined = true;
    if (changed.includes('place')) place.follow(sync.value('place') as SyncedPosition);
    if (!changed.includes('time') || audience !== null) return;
    // If this embed was hidden or fell behind, the time may come from an audience embed, which never stops by itself.
    // So check whether playback has reached its target.
    store.stopIfArrived();
    for (const listener of positionListeners) listener();
  });
  return () => {
    for (const timer of timers) clearTimeout(timer);
    for (const end of [stop, stopContent, following.end, place.end, messageFilter.end]) end();
  };
}

/** The runs that the chapter plays, if there is one, followed by the run that the content was loaded with. */
function runsOf(embed: EmbedModel) {
  const { story, run, scenario } = embed.state().content;
  const steps = (story && embed.state().player?.steps) ?? [];
  const acts = steps.flatMap((step, i) =>
    step.run === steps[i - 1]?.run ? [] : { run: step.run, scenario: step.scenario ?? null },
  );
  return run === null ? acts : [...acts, { run, scenario }];
}

/** Validates the URL hash of the current lecture, which is null if there's no lecture. */
const LECTURE_READER: SyncValueParser = (value) =>
  value === null || (typeof value === 'string' && value.length <= 2 * RUN_LIMITS.link) ? value : undefined;

/** Enters and leaves the lecture view with the others. */
function watchLecture(embed: EmbedModel, sync: WindowSync): () => void {
  const given = () => (sync.value('hall') as string | null | undefined) ?? null;
  return sync.subscribe((changed) => {
    if (!changed.includes('hall')) return;
    const address = given();
    if (address === null) embed.leaveLecture?.();
    else if (!embed.inLecture) {
      import('../lecture/lecture-view')
        .then((lecture) => lecture.mountLectureView(embed, { along: address }))
        .then(() => {
          // The lecture may have ended while it was loading.
          if (given() === null) embed.leaveLecture?.();
        })
        .catch(embed.fail);
    }
  });
}

interface SyncedPosition extends StepPosition {
  /** The ID of the chapter. Empty for a custom lesson or the bookmarks of a run. */
  readonly story: string;
}

export const parseSyncedPosition: SyncValueParser = (value): SyncedPosition | undefined => {
  const story = isRecord(value) ? value.story : undefined;
  const position = parseStepPosition(value);
  return position && typeof story === 'string' && story.length <= 100 ? { story, ...position } : undefined;
};

/** Syncs the position in the chapter. Positions in another chapter are ignored. */
function watchPlace(embed: EmbedModel, sync: WindowSync) {
  let isFollowing = false;
  let stop = () => {};
  const shown = (): { readonly place?: SyncedPosition } => {
    const { player, content } = embed.state();
    return player === null ? {} : { place: { story: content.story?.id ?? '', ...player.position() } };
  };
  const tell = () => {
    if (!isFollowing) sync.set(shown());
  };
  const watch = () => {
    stop();
    stop = embed.state().player?.subscribe(tell) ?? (() => {});
  };
  const stopWatching = embed.subscribe(({ player }, before) => {
    if (player === before.player) return;
    watch();
    tell();
  });
  const quietly = (work: () => void) => {
    isFollowing = true;
    work();
    isFollowing = false;
  };
  watch();
  return {
    shown,
    quietly,
    follow: ({ story, index, goal, turn }: SyncedPosition) => {
      const { player, content } = embed.state();
      const last = (player?.steps.length ?? 0) - 1;
      if (player === null || (content.story?.id ?? '') !== story || index > last || (goal ?? 0) > last) return;
      quietly(() => player.follow({ index, goal, turn }));
    },
    end: () => {
      stop();
      stopWatching();
    },
  };
}
