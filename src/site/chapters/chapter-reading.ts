/** What a chapter and the tour share: the player, the address, and the ways on. */
import { use, useEffect, useMemo, useSyncExternalStore } from 'react';
import { type ChapterCaptions, type ChapterListTexts, useTexts } from '../../i18n';
import {
  type Chapter,
  type CuePosition,
  cueToOpenInSandbox,
  findCuePositions,
  raftGroupOfCue,
  runOfChapterAct,
} from '../../lessons/chapters';
import { createChapterPlayer } from '../../player/chapter/chapter-steps';
import { usePlayer } from '../../player/hooks/usePlayer';
import { saveReadingStep } from '../../player/progress/reading-progress';
import { chapterAddress, replaceAddressUnlessNavigated } from '../../player/route';
import type { StepPlayer } from '../../player/steps/step-player';
import { useAppStore } from '../../player/store';
import { continueInSandbox } from '../../player/store/address/continue-in-sandbox';
import { endsCore, nextChapterOf } from '../../player/texts/syllabus';
import { PreloadSandboxContext } from '../shell/sandbox-preload';
import type { ChapterKeyHandlers } from './chapter-keys-and-swipes';
import { localizeRunValues } from './localize-run';

export interface ChapterReaderProps {
  readonly className: string;
  readonly chapter: Chapter;
  /** The first cue to show; null: the start. */
  readonly cue: string | null;
  readonly captions: ChapterCaptions;
  readonly contents: ChapterListTexts;
}

export interface PlayedChapterProps extends ChapterReaderProps {
  readonly positions: readonly CuePosition[];
  /** The index of the cue in the address; -1 if there is no such cue. */
  readonly wanted: number;
  readonly player: StepPlayer;
}

/** Null until the player has started. */
export function usePlayedChapter({ chapter, cue }: ChapterReaderProps) {
  const store = useAppStore();
  const positions = useMemo(() => positionsOf(chapter), [chapter]);
  const wanted = cue === null ? 0 : positions.findIndex((position) => position.cue.id === cue);
  const player = usePlayer(() => createChapterPlayer(store, chapter, positions, { first: Math.max(0, wanted) }));
  return player && { positions, wanted, player };
}

function positionsOf(chapter: Chapter): readonly CuePosition[] {
  const positions = findCuePositions(chapter);
  if (!positions.ok) throw new Error(`The story has no moment for ${positions.error}.`);
  return positions.value;
}

export function usePositionInAddress(chapter: Chapter, player: StepPlayer, wanted: number) {
  const state = useSyncExternalStore(player.subscribe, player.position);
  // The address was edited, or the user went back in the history.
  useEffect(() => {
    if (wanted >= 0 && wanted !== player.position().index) player.goTo(wanted);
  }, [wanted, player]);
  // Keeps the address at the current cue, and the list of chapters up to date.
  useEffect(() => {
    const { id: cue } = player.steps[state.index];
    const address = chapterAddress({ chapter: chapter.id, cue });
    saveReadingStep(chapter.id, { cue, step: state.index + 1 });
    replaceAddressUnlessNavigated(address);
  }, [chapter, player, state.index]);
  return state;
}

export function useStoryActions(
  chapter: Chapter,
  words: ChapterCaptions['words'],
  player: StepPlayer,
  position: CuePosition,
  positions: readonly CuePosition[],
): ChapterKeyHandlers {
  const store = useAppStore();
  const { language } = useTexts();
  const preloadSandbox = use(PreloadSandboxContext);
  return useMemo(() => {
    const following = nextChapterOf(chapter.id);
    return {
      next: () => {
        if (player.next()) return;
        if (endsCore(chapter.id)) window.location.hash = '#summary';
        else window.location.hash = following === null ? '#learn' : chapterAddress({ chapter: following, cue: null });
      },
      back: () => player.back(),
      first: () => player.goTo(0),
      last: () => player.goTo(positions.length - 1),
      takeOver: (beside) => {
        store.pause();
        const at = cueToOpenInSandbox(positions, position);
        const isHere = at === position;
        const { group, run } = isHere
          ? store.getState().session
          : { group: raftGroupOfCue(at.cue), run: runOfChapterAct(chapter, at.act).run };
        const time = Math.max(0, (isHere ? store.time() : at.time) + (beside?.shift ?? 0));
        const free = chapter.release?.(run, time) ?? run;
        const taken = beside?.run ?? (words === undefined ? free : localizeRunValues(free, words));
        const back = { chapter: chapter.id, cue: position.cue.id, ...(group > 1 ? { group } : {}) };
        preloadSandbox(language)
          .catch(() => undefined)
          .then(() => continueInSandbox({ run: taken, time }, back))
          .catch(() => undefined);
      },
      isLast: following === null,
    };
  }, [chapter, words, player, position, positions, store, language, preloadSandbox]);
}
