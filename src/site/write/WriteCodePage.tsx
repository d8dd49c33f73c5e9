import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import '../../activities/code-editor/code-editor.css';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { lazyComponent } from '../../store/loading/lazy-component';
import { USER_FUNCTION_EXERCISES } from '../../user-code/rules';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { NotFoundPage } from '../shell/NotFoundPage';
import { PageHeader } from '../shell/PageHeader';
import { CodeExercisePage } from './CodeExercisePage';
import type { UserProtocolPageProps } from './UserProtocolPage';

export interface WriteCodePageProps {
  /** The exercise's ID, or `own` for the editor for a whole protocol. */
  readonly id: string;
  /** The compressed source code from the link. */
  readonly code: string | null;
  readonly from: string | undefined;
}

/** Shows one coding exercise, or the editor for a whole protocol. */
export function WriteCodePage({ id, code, from }: WriteCodePageProps) {
  const layout = useMeasuredPageLayout();
  const exercise = USER_FUNCTION_EXERCISES.find((one) => one.id === id) ?? null;
  const className = layoutClassNames(layout, 'learn');
  return (
    <PageLayoutProvider value={layout}>
      {id === 'own' ? (
        <OwnPage key={code} {...{ className, code, from }} />
      ) : exercise === null ? (
        <NotFoundPage kind="code" />
      ) : (
        <CodeExercisePage key={`${exercise.id} ${code}`} {...{ className, exercise, code, from }} />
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
