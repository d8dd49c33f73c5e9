import './challenge.css';
import { type ReactNode, useState } from 'react';
import { CodeExercise } from '../../../activities/code-editor/CodeExercise';
import { userFunctionAddress } from '../../../activities/code-editor/user-function-link';
import { USER_FUNCTION_TEXTS, useTexts } from '../../../i18n';
import { Button } from '../../../ui';
import { exerciseChallengeId, USER_FUNCTION_EXERCISES } from '../../../user-code/rules/exercises';
import { ScreenReaderText } from '../../../views/screen-reader/ScreenReaderText';
import type { EmbedCodeExerciseContent } from '../content/embed-content-types';
import type { EmbedModel } from '../embed-model';
import { ActionButtons, hasActionButtons } from '../views/ActionButtons';
import { InteractiveEmbedCluster } from '../views/EmbedCluster';
import { EmbedControlBar } from '../views/EmbedControlBar';
import { PlainTextEditor } from './PlainTextEditor';

interface EmbedCodeExerciseProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedCodeExerciseContent;
  /** Shown while this component loads. */
  readonly fallback: ReactNode;
}

/** A user function exercise: the editor beside the cluster that runs the function. */
export function EmbedCodeExercise({ embed, challenge }: EmbedCodeExerciseProps) {
  const { exercise, code } = challenge;
  const texts = useTexts(USER_FUNCTION_TEXTS);
  const [source, setSource] = useState(code ?? exercise.start);
  const { title, ask } = texts.exercises[exercise.id];
  const next = USER_FUNCTION_EXERCISES[USER_FUNCTION_EXERCISES.indexOf(exercise) + 1];
  const change = (text: string) => {
    setSource(text);
    // Keep the reader's code in the link to the full page.
    const { content } = embed.state();
    const address = userFunctionAddress(exercise.id, text);
    embed.set({ content: { ...content, challenge: { ...challenge, address } } });
  };
  return (
    <main className={`embed embed--asked embed--${embed.state().options.controls}`}>
      <div className="embed__top">
        <div className="embed__pictures fold">
          <section className="embed__view embed__view--cluster">
            <InteractiveEmbedCluster />
          </section>
        </div>
        <section className="embed__question" aria-label={title} tabIndex={-1}>
          <div className="challenge">
            <CodeExercise
              exercise={exercise}
              source={source}
              onChange={change}
              Editor={PlainTextEditor}
              isTrusted={false}
              head={
                <>
                  <p className="quiet">{title}</p>
                  <h1 className="challenge__ask voice">{ask}</h1>
                  {code === null ? null : <p role="status">{texts.fromLink}</p>}
                </>
              }
              next={
                next === undefined ? null : (
                  <Button
                    variant="primary"
                    onClick={() => embed.loadChallenge(exerciseChallengeId(next.id), 1).catch(embed.fail)}
                  >
                    {texts.next(texts.exercises[next.id].title)}
                  </Button>
                )
              }
            />
          </div>
        </section>
      </div>
      {hasActionButtons(embed.state().options) && <ActionButtons />}
      <EmbedControlBar />
      <ScreenReaderText announces />
    </main>
  );
}
