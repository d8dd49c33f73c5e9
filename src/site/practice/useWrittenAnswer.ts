import { useRef, useState } from 'react';
import { type Explanation, getPractice, saveExplanation } from '../../activities/progress/practice-record';
import { PRACTICE_KEY } from '../../store/stored-keys';
import { useSavedDraft } from '../../store/useSavedDraft';

const BLANK: Omit<Explanation, 'at'> = { text: '', ticked: null };

/** @param isFromMemory starts blank, and never overwrites an answer that was written earlier or in another tab */
export function useWrittenAnswer(part: string, isFromMemory: boolean) {
  const [isKept, setKept] = useState(true);
  const ownText = useRef('');
  const saved = () => getPractice().explanations[part] ?? BLANK;
  const [answer, save] = useSavedDraft({
    key: PRACTICE_KEY,
    load: () => (isFromMemory ? BLANK : saved()),
    save: (next) => {
      if (isFromMemory && saved().text !== ownText.current) return;
      setKept(saveExplanation(part, next));
      ownText.current = saved().text;
    },
  });
  return { ...answer, save, isKept };
}
