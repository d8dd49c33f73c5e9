import { Component, type ReactNode, Suspense } from 'react';
import { forgetLoadFailures, isLoadFailure, onLazyLoad, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { retryDownload } from './retry-download';

interface LoadBoundaryProps {
  /**
   * Renders the placeholder. Its argument is null while loading, or an error message with a retry button on failure.
   */
  readonly fallback?: (failure: ReactNode) => ReactNode;
  readonly children: ReactNode;
}

interface LoadBoundaryState {
  readonly caught: { readonly error: unknown } | null;
}

/** A `Suspense` boundary for lazily loaded code and texts. It also catches failed downloads, but no other errors. */
export class LoadBoundary extends Component<LoadBoundaryProps, LoadBoundaryState> {
  override state: LoadBoundaryState = { caught: null };

  static getDerivedStateFromError(error: unknown) {
    return { caught: { error } };
  }

  private unsubscribe = () => {};

  override componentDidMount() {
    // React retries a suspended component only when it's idle, and on a slow device a running cluster keeps it busy.
    this.unsubscribe = onLazyLoad(() => this.forceUpdate());
  }

  override componentWillUnmount() {
    this.unsubscribe();
  }

  private readonly retry = () => {
    forgetLoadFailures();
    this.setState({ caught: null });
  };

  override render(): ReactNode {
    const { fallback = () => null, children } = this.props;
    const { caught } = this.state;
    if (caught === null) return <Suspense fallback={fallback(null)}>{children}</Suspense>;
    if (!isLoadFailure(caught.error)) throw caught.error;
    return fallback(<LoadErrorFallback onRetry={this.retry} />);
  }
}

/** The error message with a retry button. */
export function LoadErrorFallback({ onRetry }: { readonly onRetry: () => void }) {
  const texts = useTexts().app.missing;
  return (
    <div className="missing flow quiet" role="status">
      <p>{texts.text}</p>
      <Button onClick={() => retryDownload(onRetry)}>{texts.again}</Button>
    </div>
  );
}
