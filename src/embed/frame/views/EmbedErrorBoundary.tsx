import { Component, type ReactNode } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { retryDownload } from '../../../store/loading/retry-download';
import { Button } from '../../../ui';
import { useEmbedModel } from '../embed-context';
import type { EmbedModel } from '../embed-model';

interface GuardProps {
  readonly children: ReactNode;
}

/** Catches errors and failed downloads of its children, and reports them to the host page. */
export function EmbedErrorBoundary({ children }: GuardProps) {
  return <Boundary embed={useEmbedModel()}>{children}</Boundary>;
}

class Boundary extends Component<GuardProps & { readonly embed: EmbedModel }, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError(): { readonly failed: boolean } {
    return { failed: true };
  }

  override componentDidCatch(error: unknown): void {
    this.props.embed.fail(error);
  }

  override render(): ReactNode {
    return this.state.failed ? <EmbedFailure onAgain={() => this.setState({ failed: false })} /> : this.props.children;
  }
}

export function EmbedFailure({ onAgain }: { readonly onAgain: () => void }) {
  const texts = useTexts(EMBED_TEXTS);
  return (
    <div className="embed__fault" role="alert">
      <p>{texts.missing}</p>
      <Button onClick={() => retryDownload(onAgain)}>{texts.retry}</Button>
    </div>
  );
}
