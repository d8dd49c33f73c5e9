import type { ComponentProps } from 'react';
import { navigate, withoutNotes } from '../store/address/url-writer';

interface PrivateLinkProps extends ComponentProps<'a'> {
  readonly href: string;
  /** The address without notes. A page must supply it unless its own URL can hold a run, which loads the filter. */
  readonly bare?: string;
}

/** A link to one of the instructor's own pages. Their notes come along on a click, but not if they copy the link. */
export function PrivateLink({ href, bare = withoutNotes(href), onClick, ...rest }: PrivateLinkProps) {
  const follow: typeof onClick = (event) => {
    onClick?.(event);
    if (bare === href) return;
    event.preventDefault();
    navigate(href);
  };
  return <a {...rest} href={bare} onClick={follow} />;
}
