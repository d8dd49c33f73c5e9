/**
 * Like `React.lazy`, but the component can be preloaded, reserves its space while loading, and can retry a failed
 * download.
 */
import { type ComponentType, type ReactNode, use, useState } from 'react';
import { createLazyCache, type Language, loadTexts, type useLocalizedResource, useTexts } from '../../i18n';
import { LoadBoundary, LoadErrorFallback } from './LoadBoundary';

/**
 * Reserves the space for a component that's loading. Its children are the error message if loading fails, or else null.
 */
export type LazyPlaceholder<Props> = ComponentType<Props & { readonly children: ReactNode }>;

export interface LazyComponent<Props> {
  (props: Props): ReactNode;
  /** Preloads the component, so that it renders without a fallback. */
  load(language: Language): Promise<unknown>;
  /** The loaded component, or undefined if it hasn't loaded yet. */
  peek(language: Language): unknown;
}

/** Creates a component that loads when it is first rendered. It also waits for the texts that it reads. */
export function lazyComponent<Props extends object>(
  load: (language: Language) => Promise<ComponentType<Props>>,
  Fallback: LazyPlaceholder<Props> = ({ children }) => children,
): LazyComponent<Props> {
  const resource = createLazyCache(async (language) => {
    const [component] = await Promise.all([load(language), loadTexts(language)]);
    return component;
  });

  function Loaded({ language, props }: { readonly language: Language; readonly props: Props }) {
    const Component = use(resource.wait(language));
    return <Component {...props} />;
  }

  function Lazy(props: Props) {
    const { language, protocolOverrides } = useTexts();
    // Stick to the first language, so that switching languages doesn't show the fallback again.
    const [firstLanguage] = useState(language);
    const fallback = (failure: ReactNode) => <Fallback {...props}>{failure}</Fallback>;
    // Waits for a non-Raft protocol's texts, or the component would show Raft's.
    if (protocolOverrides?.bundles === null) return fallback(null);
    return (
      <LoadBoundary fallback={fallback}>
        <Loaded language={firstLanguage} props={props} />
      </LoadBoundary>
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
