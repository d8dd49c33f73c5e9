import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { saveExplanation } from '../../activities/progress/practice-record';
import { closeProgress } from '../../activities/progress/progress-store';
import { forgetPlaythroughs, openPlaythrough } from '../../activities/progress/saved-playthroughs';
import { PlaythroughContext } from '../../steps/playthrough';
import { failedSaves, needsSaveWarning } from '../../store/failed-saves';
import { enableReactAct } from '../../testing/react-act';
import { useWrittenAnswer } from './useWrittenAnswer';

enableReactAct();

test('an answer from memory gets a warning for as long as it can’t be saved', () => {
  failedSaves.setState(failedSaves.getInitialState());
  saveExplanation('part', { text: 'An earlier answer', ticked: null });
  let answer: ReturnType<typeof useWrittenAnswer>;
  const Question = () => {
    answer = useWrittenAnswer('part', true);
    return null;
  };
  const root = createRoot(document.createElement('div'));
  act(() =>
    root.render(
      <PlaythroughContext value={openPlaythrough('practice', 'visit')}>
        <Question />
      </PlaythroughContext>,
    ),
  );
  onTestFinished(() => {
    act(() => root.unmount());
    vi.unstubAllGlobals();
    forgetPlaythroughs('');
    localStorage.clear();
    closeProgress();
  });
  vi.stubGlobal('sessionStorage', null);
  act(() => answer.save({ text: 'A', ticked: null }));
  expect(needsSaveWarning(failedSaves.getState())).toBe(true);
  vi.unstubAllGlobals();
  act(() => answer.save({ text: 'A majority', ticked: null }));
  expect(needsSaveWarning(failedSaves.getState())).toBe(false);
});
