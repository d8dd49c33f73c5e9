import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { BookPart } from '../../content/book';
import { createLazyCache, useLocalizedResource, useTexts } from '../../i18n';

/** The contents appear without it, and without the tours. */
const THUMBNAILS = createLazyCache(async (language, key = '') =>
  (await import('./load-thumbnail')).loadThumbnail(language, key),
);

/** The picture that stands for a part, drawn once it comes into view. Without it, the part can still be opened. */
export function PartThumbnail({ part }: { readonly part: BookPart }) {
  const { stage } = useTexts();
  const box = useRef<HTMLDivElement>(null);
  const [isSeen, setSeen] = useState(false);
  const { data: draw } = useLocalizedResource(isSeen ? THUMBNAILS : null, part.key);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true),
      { rootMargin: '300px' },
    );
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  // The stage leaves room for what later steps add, which a thumbnail has no use for.
  useLayoutEffect(() => {
    const svg = draw && box.current?.querySelector('svg');
    const { x, y, width, height } = svg?.getBBox() ?? {};
    svg?.setAttribute('viewBox', [x, y, width, height].join(' '));
  });
  return (
    <div ref={box} className="contents__picture" aria-hidden="true" inert>
      {draw?.(stage)}
    </div>
  );
}
