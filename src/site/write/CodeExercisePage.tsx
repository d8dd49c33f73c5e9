import { useMemo, useState } from 'react';
import { CodeExercise } from '../../activities/code-editor/CodeExercise';
import { sourceIn, userFunctionAddress } from '../../activities/code-editor/user-function-link';
import { USER_FUNCTION_TEXTS, type UserFunctionTexts, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { downloadBlob } from '../../ui/download';
import { exerciseChallengeId, USER_FUNCTION_EXERCISES, type UserFunctionExercise } from '../../user-code/rules';
import { UserFunctionDecidesContext } from '../../views/explain/load-narrator';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { AddQuestionToLecture } from '../activity/AddQuestionToLecture';
import { EditorAndClusterLayout } from '../activity/EditorAndClusterLayout';
import { BackToListLink } from '../shell/BackToListLink';
import { loadCodeDrafts, saveCodeDraft } from './code-drafts';
import { LazyCodeEditor } from './LazyCodeEditor';

export interface CodeExercisePageProps {
  readonly className: string;
  readonly exercise: UserFunctionExercise;
  readonly code: string | null;
}

/** One function: what it gets, an editor, and a cluster that decides by it. */
export function CodeExercisePage({ className, exercise, code }: CodeExercisePageProps) {
  const { id } = exercise;
  const texts = useTexts(USER_FUNCTION_TEXTS);
  const words = texts.exercises[id];
  const sent = useMemo(() => (code === null ? null : sourceIn(code)), [code]);
  const [source, setSource] = useState(() => sent ?? loadCodeDrafts()[id]?.source ?? exercise.start);
  usePageTitle(`${words.title} · Raftarium`);
  const change = (next: string) => {
    setSource(next);
    saveCodeDraft(id, { source: next, isRight: false });
  };
  const next = USER_FUNCTION_EXERCISES[USER_FUNCTION_EXERCISES.indexOf(exercise) + 1];
  return (
    <UserFunctionDecidesContext.Provider value={true}>
      <EditorAndClusterLayout className={className} title={words.title}>
        <CodeExercise
          exercise={exercise}
          source={source}
          onChange={change}
          onJudged={(isRight) => saveCodeDraft(id, { source, isRight })}
          Editor={LazyCodeEditor}
          isTrusted={sent === null}
          head={
            <>
              <p className="challenge__number">
                <BackToListLink href="#write">{texts.all}</BackToListLink>
              </p>
              <PageHeading className="write__ask">
                <span className="unseen">{words.title} </span>
                {words.ask}
              </PageHeading>
              {code !== null ? <p role="status">{sent === null ? texts.badCode : texts.fromLink}</p> : null}
            </>
          }
          tools={
            <ExerciseMenu exercise={exercise} source={source} texts={texts} onReset={() => change(exercise.start)} />
          }
          next={
            next === undefined ? null : (
              <a className="button button--primary" href={userFunctionAddress(next.id)}>
                {texts.next(texts.exercises[next.id].title)}
              </a>
            )
          }
          hasProof
          foot={<AddQuestionToLecture challenge={exerciseChallengeId(id)} variant={1} />}
        />
      </EditorAndClusterLayout>
    </UserFunctionDecidesContext.Provider>
  );
}

interface MoreProps {
  readonly exercise: UserFunctionExercise;
  readonly source: string;
  readonly texts: UserFunctionTexts;
  readonly onReset: () => void;
}

/** Copy link, download and reset. */
function ExerciseMenu({ exercise: { id }, source, texts, onReset }: MoreProps) {
  const [isShared, setShared] = useState(false);
  const share = () => {
    const address = new URL(userFunctionAddress(id, source), window.location.href).href;
    // In a network without https there is no clipboard: then the address bar has the link.
    const copying = navigator.clipboard?.writeText(address) ?? Promise.reject();
    copying.then(
      () => setShared(true),
      () => window.location.assign(address),
    );
  };
  return (
    <>
      <Button onClick={share}>{isShared ? texts.shared : texts.share}</Button>
      <Button onClick={() => downloadBlob(new Blob([source], { type: 'text/javascript' }), `${id}.js`)}>
        {texts.save}
      </Button>
      <Button onClick={onReset}>{texts.reset}</Button>
    </>
  );
}
