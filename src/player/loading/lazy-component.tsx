/** `React.lazy` with what this project needs around it: texts load with the code, and a failed download can be retried. */
import { type ComponentType, lazy, type ReactNode, Suspense, useState } from 'react';
import {
  createLazyCache,
  type Language,
  type LazyCache,
  loadTexts,
  type useLocalizedResource,
  useTexts,
} from '../../i18n';
import { Button } from '../../ui';

/** Reserves the space of a component that is loading. Its children are the error if that fails, else null. */
export type LazyPlaceholder<Props> = ComponentType<Props & { readonly children: ReactNode }>;

interface LazyComponent<Props> {
  (props: Props): ReactNode;
  /** Preloads it, so that it is rendered without a fallback. */
  load(language: Language): Promise<unknown>;
  /** Undefined until it is loaded. */
  peek(language: Language): unknown;
}

/**
 * Creates a component that loads when it is first rendered.
 *
 * @param parts the texts that it uses, beside those that every page has
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback: LazyPlaceholder<Props> = ({ children }) => children,
  parts: readonly LazyCache<unknown>[] = [],
): LazyComponent<Props> {
  const resource = createLazyCache(async (language) => {
    const [component] = await Promise.all([load(), loadTexts(language), ...parts.map((part) => part.load(language))]);
    return component;
  });

  function Lazy(props: Props) {
    const { language, protocolOverrides } = useTexts();
    // `lazy` remembers a failure for ever, so each attempt gets a new one.
    const attempt = (): ComponentType<Props> =>
      resource.peek(language) ?? lazy(async () => ({ default: await resource.load(language).catch(() => Failed) }));
    const Failed = (latest: Props) => (
      <Fallback {...latest}>
        <LoadErrorFallback onRetry={() => setComponent(attempt)} />
      </Fallback>
    );
    const [Component, setComponent] = useState(attempt);
    const fallback = <Fallback {...props}>{null}</Fallback>;
    // Waits for a non-Raft protocol's texts, or the component would show Raft's.
    if (protocolOverrides?.bundles === null) return fallback;
    return (
      <Suspense fallback={fallback}>
        <Component {...props} />
      </Suspense>
    );
  }

  return Object.assign(Lazy, { load: resource.load, peek: resource.peek });
}

/** The fallback for a page while its content loads. */
export function PageLoadingFallback({ failed, retry }: Omit<ReturnType<typeof useLocalizedResource>, 'data'>) {
  const { loading } = useTexts().app.missing;
  return (
    <main className="loading" aria-busy={!failed}>
      {failed ? <LoadErrorFallback onRetry={retry} /> : <p className="loading__word quiet">{loading}</p>}
    </main>
  );
}

/** The error message with a retry button. */
export function LoadErrorFallback({ onRetry }: { readonly onRetry: () => void }) {
  const texts = useTexts().app.missing;
  return (
    <div className="missing flow quiet" role="status">
      <p>{texts.text}</p>
      <Button onClick={onRetry}>{texts.again}</Button>
    </div>
  );
}
