import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { isImportedRecording, transitionAt } from '../../engine/trace/trace-operations';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { useAppState, useFrameSelector } from '../../store';
import { type LazyPlaceholder, lazyComponent } from '../../store/loading/lazy-component';
import type { ExplanationPaneProps } from './ExplanationPane';
import { leaderAtStart } from './leader-at-start';
import type { NarratedDeletionProps } from './NarratedDeletion';

const Box: LazyPlaceholder<ExplanationPaneProps> = ({ brief = false, children }) => {
  const texts = useTexts();
  const trace = useAppState(({ session }) => session.trace);
  // Before the first event of a run that starts without a leader, the text is fixed, so it can be shown while the
  // explanations load.
  const isQuiet = useFrameSelector(
    useCallback(
      ({ time }: Frame) =>
        !isImportedRecording(trace) && leaderAtStart(trace) === 0 && transitionAt(trace, time) === null,
      [trace],
    ),
  );
  return (
    <section className={brief ? 'why why--brief' : 'why'} aria-label={brief ? texts.app.regions.why : undefined}>
      {brief && children === null ? (
        <p className="why__sentence" aria-busy={!isQuiet}>
          {isQuiet ? texts.app.quiet : null}
        </p>
      ) : (
        children
      )}
    </section>
  );
};

/** Loads `ExplanationPane` and its texts on demand. */
export const LazyExplanationPane = lazyComponent<ExplanationPaneProps>(
  async (language) =>
    (await Promise.all([import('./ExplanationPane'), EXPLANATION_TEXTS.load(language)]))[0].ExplanationPane,
  Box,
);

export const HeadlinePlaceholder: LazyPlaceholder<object> = ({ children }) => <Box brief>{children}</Box>;

/** Loads `Headline` and its texts on demand. */
export const LazyHeadline = lazyComponent<object>(
  async (language) => (await Promise.all([import('./Headline'), EXPLANATION_TEXTS.load(language)]))[0].Headline,
  HeadlinePlaceholder,
);

export const LazyNarratedDeletion = lazyComponent<NarratedDeletionProps>(
  async (language) =>
    (await Promise.all([import('./NarratedDeletion'), EXPLANATION_TEXTS.load(language)]))[0].NarratedDeletion,
  () => null,
);
