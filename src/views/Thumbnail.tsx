import './thumbnail.css';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { type LazyCache, useLocalizedResource, useTexts } from '../i18n';
import type { StageTexts } from '../picture/stage/stage-types';
import { useIsSeen } from '../ui/useIsSeen';

type Drawing = (texts: StageTexts) => ReactNode;

export interface ThumbnailProps {
  readonly pictures: LazyCache<Drawing> | ((language: string, id: string) => Promise<Drawing>);
  readonly id: string;
}

/** A card's picture, which loads once it comes into view. The card works without it. */
export function Thumbnail({ pictures, id }: ThumbnailProps) {
  const { stage } = useTexts();
  const box = useRef<HTMLDivElement>(null);
  const { data: draw } = useLocalizedResource(useIsSeen(box) ? pictures : null, id);
  // Crop to what's drawn. The stage leaves room for what later steps add, which a thumbnail doesn't need.
  useLayoutEffect(() => {
    const svg = draw && box.current?.querySelector('svg');
    const { x, y, width, height } = svg?.getBBox() ?? {};
    svg?.setAttribute('viewBox', [x, y, width, height].join(' '));
  });
  return (
    <div ref={box} className="thumbnail" aria-hidden="true" inert>
      {draw?.(stage)}
    </div>
  );
}
