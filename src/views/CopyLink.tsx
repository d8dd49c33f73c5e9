import { useState } from 'react';
import { shareableUrl } from '../store/address/url-writer';
import { Button, Icon, type IconName } from '../ui';

interface CopyProps {
  readonly text: string;
  readonly copied: string;
  /** Called if the browser denies clipboard access, as in a sandboxed frame. */
  readonly onRefused?: () => void;
}

type Source = () => string | Promise<string>;

/** A button that copies a link to this page. `address` returns the link's URL hash. */
export function CopyLink({ address, ...rest }: CopyProps & { readonly address: Source }) {
  return <CopyText {...rest} icon="share" content={async () => shareableUrl(await address())} />;
}

export function CopyText({
  text,
  copied,
  content,
  icon = 'copy',
  onRefused,
}: CopyProps & { readonly content: Source; readonly icon?: IconName }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(await content());
      setCopied(true);
    } catch {
      onRefused?.();
    }
  };
  return (
    <Button icon={<Icon name={isCopied ? 'check' : icon} />} onClick={copy} onBlur={() => setCopied(false)}>
      <span aria-live="polite">{isCopied ? copied : text}</span>
    </Button>
  );
}
