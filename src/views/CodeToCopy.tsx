import './code-to-copy.css';
import { useEffect, useRef, useState } from 'react';
import { SHARE_TEXTS, useTexts } from '../i18n';
import { Button } from '../ui';

interface CodeToCopyProps {
  readonly text: string;
  /** Names the text for screen readers, if a page has several boxes. */
  readonly name?: string;
  /** Use `outline` if copying isn't the main thing to do here. */
  readonly variant?: 'primary' | 'outline';
  /** The labels of the button before and after copying. */
  readonly labels?: { readonly copy: string; readonly copied: string };
  /** Generates the text for the next copy, if each copy has to be different. */
  readonly renew?: () => string;
  readonly autoFocus?: boolean;
}

/** The button comes first, so that a long text can't push it out of view. */
export function CodeToCopy({ text, name, variant = 'primary', labels, renew, autoFocus }: CodeToCopyProps) {
  const texts = useTexts(SHARE_TEXTS);
  const { copy: label, copied: done } = labels ?? texts;
  const code = useRef<HTMLPreElement>(null);
  const [copied, setCopied] = useState('');
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    if (autoFocus) code.current?.scrollIntoView({ block: 'nearest' });
  }, [autoFocus]);
  const copy = async () => {
    const next = renew?.() ?? text;
    try {
      await navigator.clipboard.writeText(next);
      setCopied(next);
      setRefused(false);
    } catch {
      setRefused(true);
      if (code.current) getSelection()?.selectAllChildren(code.current);
    }
  };
  const named = name && { role: 'group', 'aria-label': name };
  return (
    <>
      <Button
        variant={variant}
        className="share__copy"
        disabled={text === ''}
        autoFocus={autoFocus}
        onClick={copy}
        aria-live="polite"
      >
        {copied === text ? done : label}
      </Button>
      {isRefused && <p role="alert">{texts.notCopied}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard. */}
      <pre ref={code} translate="no" className="share__code" tabIndex={0} {...named}>
        {text}
      </pre>
    </>
  );
}
