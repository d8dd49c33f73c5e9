import { useMemo, useState } from 'react';
import { CodeExercise } from '../../activities/code-editor/CodeExercise';
import { saveVerdict } from '../../activities/code-editor/code-drafts';
import { useCodeDraft } from '../../activities/code-editor/useRestorableDraft';
import { sourceIn, userFunctionAddress } from '../../activities/code-editor/user-function-link';
import { itemOfAction } from '../../activities/exercise/ExerciseFrame';
import { useRulePath } from '../../activities/progress/useRulePath';
import { USER_FUNCTION_TEXTS, useTexts } from '../../i18n';
import type { StageView } from '../../picture/stage/stage-view';
import { navigate } from '../../store/address/url-writer';
import { practiceAddress } from '../../store/route';
import { downloadBlob } from '../../ui/download';
import { exerciseChallengeId, USER_FUNCTION_EXERCISES, type UserFunctionExercise } from '../../user-code/rules';
import { UserFunctionDecidesContext } from '../../views/explain/load-narrator';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { EditorAndClusterLayout } from '../activity/EditorAndClusterLayout';
import { ExerciseHeader } from '../activity/ExercisePage';
import { LazyCodeEditor } from './LazyCodeEditor';
import { RestoreDraft } from './RestoreDraft';

export interface CodeExercisePageProps {
  readonly className: string;
  readonly exercise: UserFunctionExercise;
  readonly code: string | null;
  readonly from: string | undefined;
}

/**
 * Shows the logs in rows if the function is given entries or their replication state. The client and the state machine
 * are always hidden.
 */
const viewOf = ({ given }: UserFunctionExercise): Partial<StageView> => ({
  arrangement: given.some((name) => /entries|\.log\b|matchIndex|commitIndex/i.test(name)) ? 'rows' : 'ring',
  without: [
    'verdicts',
    'values',
    'client',
    ...(given.some((name) => /log|index|entries/i.test(name)) ? [] : (['logs'] as const)),
  ],
});

/** A coding exercise: the function's inputs, an editor, and a cluster that runs the reader's code. */
export function CodeExercisePage({ className, exercise, code, from }: CodeExercisePageProps) {
  const { id } = exercise;
  const texts = useTexts(USER_FUNCTION_TEXTS);
  const words = texts.exercises[id];
  const sent = useMemo(() => (code === null ? null : sourceIn(code)), [code]);
  const draft = useCodeDraft(id, exercise.start, sent);
  const { source } = draft;
  usePageTitle(`${words.title} · Raftarium`);
  const next = USER_FUNCTION_EXERCISES[USER_FUNCTION_EXERCISES.indexOf(exercise) + 1];
  const { pages } = useTexts();
  const path = useRulePath(`code/${id}`, from);
  const end =
    path?.end ?? (next && { label: texts.next(texts.exercises[next.id].title), address: userFunctionAddress(next.id) });
  const [shared, setShared] = useState<string | null>(null);
  const items = [
    { label: texts.share, go: () => copyAddress(userFunctionAddress(id, source), () => setShared(source)) },
    { label: texts.save, go: () => downloadBlob(new Blob([source], { type: 'text/javascript' }), `${id}.js`) },
    { label: texts.reset, go: () => draft.replace(exercise.start) },
  ];
  const header = (
    <ExerciseHeader
      page="write"
      content="question"
      sandbox
      title={words.title}
      list={path?.skip ?? { label: pages.write, address: practiceAddress({ kind: 'code' }) }}
      place={{ challenge: exerciseChallengeId(id), variant: 1 }}
      items={items.map(itemOfAction)}
    />
  );
  return (
    <UserFunctionDecidesContext.Provider value={true}>
      <EditorAndClusterLayout className={className} title={words.title} header={header} view={viewOf(exercise)}>
        <CodeExercise
          exercise={exercise}
          source={source}
          onChange={draft.edit}
          actions={<RestoreDraft draft={draft} />}
          onJudged={(isRight) => saveVerdict(id, { source, isRight })}
          Editor={LazyCodeEditor}
          isTrusted={!draft.needsConsent}
          onRun={draft.approve}
          head={
            <>
              <PageHeading className="write__ask">
                <span className="unseen">{words.title} </span>
                {words.ask}
              </PageHeading>
              {code !== null && sent === null ? <p role="status">{texts.badCode}</p> : null}
              {draft.needsConsent ? <p role="status">{texts.fromLink}</p> : null}
              {shared === source ? <p role="status">{texts.shared}</p> : null}
            </>
          }
          next={
            end && (
              <a className="button button--primary" href={end.address}>
                {end.label}
              </a>
            )
          }
          hasProof
        />
      </EditorAndClusterLayout>
    </UserFunctionDecidesContext.Provider>
  );
}

/** The clipboard API needs HTTPS, so fall back to putting the link in the address bar. */
export function copyAddress(address: string, onCopied: () => void): void {
  const url = new URL(address, window.location.href).href;
  (navigator.clipboard?.writeText(url) ?? Promise.reject()).then(onCopied, () => navigate(url));
}
