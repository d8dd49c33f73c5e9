import { type ComponentProps, useEffect, useReducer } from 'react';
import { loadNoteFilter, navigate, needsNoteFilter, publicHash } from '../store/address/url-writer';

/** A link to one of the instructor's own pages. Their notes come along on a click, but not if they copy the link. */
export function PrivateLink({ href, onClick, ...rest }: ComponentProps<'a'> & { readonly href: string }) {
  const [, redraw] = useReducer((count) => count + 1, 0);
  const isWaiting = needsNoteFilter(href);
  useEffect(() => {
    if (isWaiting) loadNoteFilter(href).then(redraw, () => undefined);
  }, [isWaiting, href]);
  const bare = publicHash(href);
  const follow: typeof onClick = (event) => {
    onClick?.(event);
    if (bare === href) return;
    event.preventDefault();
    navigate(href);
  };
  return <a {...rest} href={bare} onClick={follow} />;
}
