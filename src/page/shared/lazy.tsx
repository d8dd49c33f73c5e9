/** Components and pages that load when they are first shown, after the page has been painted. */
import { type ComponentType, type ReactNode, Suspense } from 'react';
import { type Language, type Later, later, loadTexts, useLater, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { lateTurn } from '../../ui/turns';

/** Reserves the space of a component that is loading, and shows the error if that fails. */
export type Placeholder<Props> = ComponentType<Props & { readonly children: ReactNode }>;

interface LazyComponent<Props> {
  (props: Props): ReactNode;
  /** Loads it before it is shown. */
  load(language: Language): Promise<unknown>;
  /** Undefined until it is loaded. */
  here(language: Language): unknown;
}

/**
 * Creates a component that loads when it is first rendered, with all texts that every page has.
 *
 * @param parts the texts that it uses
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Box: Placeholder<Props> = ({ children }) => children,
  parts: readonly Later<unknown>[] = [],
): LazyComponent<Props> {
  const component = later(async (language) => {
    const [found] = await Promise.all([load(), loadTexts(language), ...parts.map((part) => part.load(language))]);
    await lateTurn();
    return found;
  });
  const Lazy = (props: Props) => {
    const { here: Found, failed, retry } = useLater(component);
    const { own } = useTexts();
    if (Found === undefined || own?.instead === null)
      return <Box {...props}>{failed ? <Missing onRetry={retry} /> : null}</Box>;
    return (
      <Suspense fallback={<Box {...props}>{null}</Box>}>
        <Found {...props} />
      </Suspense>
    );
  };
  return Object.assign(Lazy, { load: component.load, here: component.here });
}

/** Stands in for a page while its content loads. */
export function Loading({ failed, retry }: Omit<ReturnType<typeof useLater>, 'here'>) {
  const { loading } = useTexts().app.missing;
  return (
    <main className="loading" aria-busy={!failed}>
      {failed ? <Missing onRetry={retry} /> : <p className="loading__word quiet">{loading}</p>}
    </main>
  );
}

/** The error message with a retry button. */
export function Missing({ onRetry }: { readonly onRetry: () => void }) {
  const texts = useTexts().app.missing;
  return (
    <div className="missing flow quiet" role="status">
      <p>{texts.text}</p>
      <Button onClick={onRetry}>{texts.again}</Button>
    </div>
  );
}
