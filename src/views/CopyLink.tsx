import { useState } from 'react';
import { Button, Icon } from '../ui';

interface CopyLinkProps {
  readonly text: string;
  readonly copied: string;
  /** The address to copy, from `#` on. */
  readonly address: () => string | Promise<string>;
  /** The browser denies clipboard access, as in a sandboxed frame. */
  readonly onRefused: () => void;
}

/** Copies a link to this page. */
export function CopyLink({ text, copied, address, onRefused }: CopyLinkProps) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(`${location.href.split('#')[0]}${await address()}`);
      setCopied(true);
    } catch {
      onRefused();
    }
  };
  return (
    <Button icon={<Icon name={isCopied ? 'check' : 'share'} />} onClick={copy} onBlur={() => setCopied(false)}>
      {isCopied ? copied : text}
    </Button>
  );
}
