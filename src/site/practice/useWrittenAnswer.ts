import { type Explanation, getPractice, saveExplanation } from '../../activities/progress/practice-record';
import { useProgressValue } from '../../activities/progress/progress-store';
import { areSittingsSaved } from '../../activities/progress/saved-sittings';
import { isRecord } from '../../engine/utils';
import { isIndexList, useSitting, useSittingValue } from '../../steps/sitting';
import { reportSave } from '../../store/failed-saves';

type WrittenAnswer = Omit<Explanation, 'at'>;

const BLANK: WrittenAnswer = { text: '', ticked: null };

const isWrittenAnswer = (value: unknown): value is WrittenAnswer =>
  isRecord(value) && typeof value.text === 'string' && (value.ticked === null || isIndexList(value.ticked));

/**
 * @param isFromMemory starts blank and keeps the answer in the sitting. It's also saved as progress, unless that would
 * overwrite an answer that was written earlier or in another tab.
 */
export function useWrittenAnswer(part: string, isFromMemory: boolean) {
  const sitting = useSitting();
  const saved = useProgressValue(getPractice).explanations[part] ?? BLANK;
  const [draft = BLANK, setDraft] = useSittingValue(sitting, 'written', isWrittenAnswer);
  const save = (next: WrittenAnswer) => {
    if (isFromMemory) {
      setDraft(next);
      // Sittings don't warn when they fail to save, because most hold nothing that the reader typed.
      reportSave('answer-from-memory', areSittingsSaved());
      if (saved.text !== (sitting.get('savedText') ?? '')) return;
      sitting.set('savedText', next.text);
    }
    saveExplanation(part, next);
  };
  return { ...(isFromMemory ? draft : saved), save };
}
