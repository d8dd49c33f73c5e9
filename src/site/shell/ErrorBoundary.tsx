import { Component, type ReactNode } from 'react';
import { useTexts } from '../../i18n';
import { type AppStore, useAppStore } from '../../store';
import { shareableUrl } from '../../store/address/url-writer';
import { watchOwnErrors } from '../../store/loading/own-errors';
import { parseRoute, type Route } from '../../store/route';
import { Button } from '../../ui';

interface BoundaryProps {
  readonly store: AppStore;
  /** The error page is dismissed when the route changes. */
  readonly route: Route;
  readonly onResume: () => void;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly error: unknown;
}

/** Catches our unexpected errors, including those in the clock and in promises, and offers to save the run. */
class Boundary extends Component<BoundaryProps, BoundaryState> {
  override state: BoundaryState = { error: null };
  private stopWatching?: () => void;

  static getDerivedStateFromError(error: unknown): BoundaryState {
    return { error: error ?? new Error('unknown') };
  }

  override componentDidCatch(error: unknown): void {
    console.error(error);
    this.pause();
  }

  override componentDidMount(): void {
    this.stopWatching = watchOwnErrors((error) => {
      this.setState({ error });
      this.pause();
    });
  }

  override componentDidUpdate({ route }: BoundaryProps, { error }: BoundaryState): void {
    if (error !== null && route !== this.props.route) this.setState({ error: null });
  }

  override componentWillUnmount(): void {
    this.stopWatching?.();
  }

  /** The error page links to the current time, so the run must not keep playing behind it. */
  private pause(): void {
    attempt(() => this.props.store.pause());
  }

  private readonly resume = () => {
    this.props.onResume();
    this.setState({ error: null });
  };

  override render(): ReactNode {
    const { error } = this.state;
    return error === null ? this.props.children : <Failure error={error} onResume={this.resume} />;
  }
}

export function ErrorBoundary(props: Omit<BoundaryProps, 'store'>) {
  return <Boundary store={useAppStore()} {...props} />;
}

/** Whether the browser has the newest features that the page requires. */
const isPromised = (): boolean => CSS.supports('color', 'color-mix(in srgb, red, red)') && CSS.supports('zoom', '1');

function Failure({ error, onResume }: { readonly error: unknown; readonly onResume: () => void }) {
  const store = useAppStore();
  const texts = useTexts().app.error;
  // A chapter's URL already names its step. On other pages, link to the run, which the reader would otherwise lose.
  const run = attempt(() => (parseRoute(location.hash)?.page === 'story' ? null : store.address()));
  const address = shareableUrl(run ?? location.hash);
  const detail = error instanceof Error ? (error.stack ?? `${error.name}: ${error.message}`) : String(error);
  return (
    <main className="failure sections" role="alert">
      <h1>{isPromised() ? texts.title : texts.old}</h1>
      <p>{texts.text}</p>
      <p className="failure__message" translate="no">
        {error instanceof Error ? error.message : String(error)}
      </p>
      <p>
        <a className="failure__address" href={address}>
          {address.length > 160 ? `${address.slice(0, 160)}…` : address}
        </a>
      </p>
      <div className="wrap">
        <Button variant="primary" onClick={onResume}>
          {texts.resume}
        </Button>
        <Button onClick={() => copy(address)}>{texts.copy}</Button>
        <Button onClick={() => copy(`${address}\n\n${detail}`)}>{texts.copyDetail}</Button>
        <Button
          onClick={() => {
            attempt(() => store.newCluster(5));
            onResume();
          }}
        >
          {texts.fresh}
        </Button>
      </div>
      <details>
        <summary>{texts.detail}</summary>
        <pre translate="no">{detail}</pre>
      </details>
    </main>
  );
}

function copy(text: string): void {
  navigator.clipboard?.writeText(text).catch(() => {});
}

/** Returns the result, or null if `work` throws, because the error page itself must not fail. */
function attempt<Value>(work: () => Value): Value | null {
  try {
    return work();
  } catch {
    return null;
  }
}
