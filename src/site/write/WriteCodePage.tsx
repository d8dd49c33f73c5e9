import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import '../../activities/challenge/list.css';
import '../../activities/code-editor/code-editor.css';
import { loadCodeDrafts } from '../../activities/code-editor/code-drafts';
import { userFunctionAddress } from '../../activities/code-editor/user-function-link';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { USER_FUNCTION_TEXTS, USER_PROTOCOL_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { Icon } from '../../ui';
import { USER_FUNCTION_EXERCISES, type UserFunctionExercise } from '../../user-code/rules';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageHeader } from '../shell/PageHeader';
import { CodeExercisePage } from './CodeExercisePage';
import type { UserProtocolPageProps } from './UserProtocolPage';

export interface WriteCodePageProps {
  /** The exercise's ID, `own` for the editor for a whole protocol, or null for the list of exercises. */
  readonly id: string | null;
  /** The compressed source code from the link. */
  readonly code: string | null;
}

/** Shows the list of coding exercises, one exercise, or the editor for a whole protocol. */
export function WriteCodePage({ id, code }: WriteCodePageProps) {
  const layout = useMeasuredPageLayout();
  const exercise = USER_FUNCTION_EXERCISES.find((one) => one.id === id) ?? null;
  const className = layoutClassNames(layout, 'learn');
  return (
    <PageLayoutProvider value={layout}>
      {id === 'own' ? (
        <OwnPage key={code} className={className} code={code} />
      ) : exercise === null ? (
        <div className={className}>
          <PageHeader page="write" />
          <ExerciseList isLost={id !== null} />
        </div>
      ) : (
        <CodeExercisePage key={`${exercise.id} ${code}`} className={className} exercise={exercise} code={code} />
      )}
    </PageLayoutProvider>
  );
}

const OwnPage = lazyComponent<UserProtocolPageProps>(
  async () => {
    const [{ UserProtocolPage }] = await Promise.all([import('./UserProtocolPage'), loadProtocol('own')]);
    return UserProtocolPage;
  },
  ({ className, children }) => (
    <div className={className}>
      <PageHeader page="write" />
      <main>{children}</main>
    </div>
  ),
);

function ExerciseList({ isLost }: { readonly isLost: boolean }) {
  const texts = useTexts(USER_FUNCTION_TEXTS);
  const own = useTexts(USER_PROTOCOL_TEXTS);
  const drafts = loadCodeDrafts();
  usePageTitle(texts.pageTitle);
  return (
    <main className="page-body challenges">
      <div className="intro">
        <PageHeading>{texts.title}</PageHeading>
        <p>{texts.about}</p>
        {isLost ? (
          <p className="chapters__fault" role="status">
            {texts.unknown}
          </p>
        ) : null}
      </div>
      <ol className="write__list">
        {USER_FUNCTION_EXERCISES.map(({ id }: UserFunctionExercise) => (
          <li key={id}>
            <a className="write__row" href={userFunctionAddress(id)}>
              <strong>{texts.exercises[id].title}</strong>
              <span>{texts.exercises[id].ask}</span>
              {drafts[id]?.isRight ? (
                <span className="write__done">
                  <Icon name="check" size={13} />
                  {texts.done}
                </span>
              ) : null}
            </a>
          </li>
        ))}
        <li>
          <a className="write__row" href="#write=own">
            <strong>{own.title}</strong>
            <span>{own.ask}</span>
          </a>
        </li>
      </ol>
    </main>
  );
}
