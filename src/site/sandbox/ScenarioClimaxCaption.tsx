import { useEffect } from 'react';
import { useScenarioClimaxTexts, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import type { SandboxOrigin } from '../../store/route';
import { markOverflowingTextRef } from '../../ui';
import { useCurrentClimaxTexts } from '../../views/useCurrentClimaxTexts';
import { useSelectedMessage } from '../../views/useSelectedMessage';
import { MentionedPanelButtons } from './MentionedPanelButtons';
import './moment-caption.css';

/** Loads the task from the chapter, FAQ or challenge that the run was opened from. */
function useTask(back: SandboxOrigin | null): void {
  const store = useAppStore();
  const texts = useTexts();
  const { language } = texts;
  const place = originHasTask(back) ? JSON.stringify(back) : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts of a language are always the same.
  useEffect(() => {
    if (place === null || back === null || 'chapter' in back) return;
    let isWanted = true;
    import('./load-sandbox-task-prompt')
      .then(({ loadSandboxTaskPrompt }) => loadSandboxTaskPrompt(texts, back))
      .then(
        (task) => {
          if (!isWanted || task === null) return;
          store.setTask(task.text);
          if (task.playsFrom === store.time() && !store.isMotionReduced()) store.play();
        },
        () => undefined,
      );
    return () => {
      isWanted = false;
      store.setTask(null);
    };
  }, [store, language, place]);
}

interface MomentCaptionProps {
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
}

/** Chapters, questions and challenges tell the reader what to do. */
export const originHasTask = (back: SandboxOrigin | null): boolean =>
  back !== null && ('chapter' in back || 'question' in back || 'challenge' in back);

/**
 * What to try and what to see at a scenario's moment. A task from a chapter, FAQ or challenge stays visible.
 */
export function ScenarioClimaxCaption({ back }: MomentCaptionProps) {
  const scenario = useAppState((state) => state.session.scenario);
  const scene = useScenarioClimaxTexts(scenario);
  const here = useCurrentClimaxTexts();
  useTask(back);
  const task = useAppState((state) => state.view.task);
  // A selected message's explanation replaces the caption, but the suggestion stays.
  const isAsked = useSelectedMessage() !== null;
  if (scenario === null && !originHasTask(back)) return null;
  const isHere = here !== null || task !== null;
  const words = here ?? (task === null ? scene : { sees: null, tries: task });
  const state = !isHere ? ' is-away' : isAsked ? ' is-beside' : '';
  const saysAll = words?.sees != null && !isAsked;
  const isTried = here?.isTried ? ' is-tried' : '';
  return (
    <div
      ref={markOverflowingTextRef}
      className={`moment${state}${saysAll ? ' says-all' : ''}${isTried}`}
      aria-live="polite"
    >
      <p className="moment__tries">{words?.tries}</p>
      {words?.sees == null ? null : <p className="moment__sees">{words.sees}</p>}
      {words === null ? null : <MentionedPanelButtons task={words.tries} />}
    </div>
  );
}
