import { type Explanation, getPractice, saveExplanation } from '../../activities/progress/practice-record';
import { useProgressValue } from '../../activities/progress/progress-store';
import { arePlaythroughsSaved } from '../../activities/progress/saved-playthroughs';
import { isRecord } from '../../engine/utils';
import { isIndexList, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { reportSave } from '../../store/failed-saves';

type WrittenAnswer = Omit<Explanation, 'at'>;

const BLANK: WrittenAnswer = { text: '', ticked: null };

const isWrittenAnswer = (value: unknown): value is WrittenAnswer =>
  isRecord(value) && typeof value.text === 'string' && (value.ticked === null || isIndexList(value.ticked));

/**
 * @param isFromMemory starts blank and keeps the answer in the playthrough. It's also saved as progress, unless that
 * would overwrite an answer that was written earlier or in another tab.
 */
export function useWrittenAnswer(part: string, isFromMemory: boolean) {
  const playthrough = usePlaythrough();
  const saved = useProgressValue(getPractice).explanations[part] ?? BLANK;
  const [draft = BLANK, setDraft] = usePlaythroughValue(playthrough, 'written', isWrittenAnswer);
  const save = (next: WrittenAnswer) => {
    if (isFromMemory) {
      setDraft(next);
      // Playthroughs don't warn when they fail to save, because most hold nothing that the reader typed.
      reportSave('answer-from-memory', arePlaythroughsSaved());
      if (saved.text !== (playthrough.get('savedText') ?? '')) return;
      playthrough.set('savedText', next.text);
    }
    saveExplanation(part, next);
  };
  return { ...(isFromMemory ? draft : saved), save };
}
