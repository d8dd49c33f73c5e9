import { type Ref, useImperativeHandle, useLayoutEffect, useRef, useState } from 'react';
import { useTexts } from '../../i18n';
import { cloneWithInlineStyles } from '../../picture/primitives/inline-styles';
import { StageDrawing, type StageProps } from '../../picture/stage/Stage';
import { standaloneSvgText } from './svg-file';

export const EXPORT_IMAGE_SIZE = { width: 960, height: 540 } as const;

const STAGE = { width: 920, height: 440 };
const TOP = 60;

export type ExportPicture = Pick<StageProps, 'trace' | 'time' | 'view' | 'move' | 'broken' | 'groups'>;

/** The texts around the picture. */
export interface ExportCaption {
  readonly title: string;
  /** The latest notable event; empty if there is none. */
  readonly sentence: string;
  /** The disabled rules and any violation so far. Without them, the picture would pass for the real protocol. */
  readonly off: string;
  readonly broken: string;
  /** The source, written below the picture. */
  readonly foot: string;
}

export interface OffscreenRendererHandle {
  /** Renders a frame as an SVG file in the current theme, one at a time. */
  draw(picture: ExportPicture, caption: ExportCaption): Promise<string>;
}

interface Shot {
  readonly picture: ExportPicture;
  readonly caption: ExportCaption;
  readonly done: (file: string) => void;
}

/** Renders frames off screen at a fixed size, whatever the window is. */
export function OffscreenRenderer({ ref }: { readonly ref: Ref<OffscreenRendererHandle> }) {
  const { stage } = useTexts();
  const box = useRef<HTMLDivElement>(null);
  const [shot, setShot] = useState<Shot | null>(null);
  useImperativeHandle(ref, () => ({
    draw: (picture, caption) => new Promise((done) => setShot({ picture, caption, done })),
  }));
  useLayoutEffect(() => {
    if (shot === null || box.current === null) return;
    shot.done(fileOf(box.current));
  }, [shot]);
  if (shot === null) return null;
  const { picture, caption } = shot;
  return (
    <div ref={box} className="studio" aria-hidden="true" inert>
      <Words caption={caption} />
      <StageDrawing {...picture} texts={stage} size={STAGE} />
    </div>
  );
}

function Words({ caption }: { readonly caption: ExportCaption }) {
  const { width, height } = EXPORT_IMAGE_SIZE;
  return (
    <svg className="studio__words" width={width} height={height} aria-hidden="true">
      <text className="studio__title" x={24} y={32}>
        {caption.title}
      </text>
      <text className="studio__sentence" x={24} y={54}>
        {caption.sentence}
      </text>
      <text className="studio__fault" x={24} y={height - 30}>
        {caption.broken}
      </text>
      <text className="studio__fault" x={width - 24} y={height - 12} textAnchor="end">
        {caption.off}
      </text>
      <text className="studio__foot" x={24} y={height - 12}>
        {caption.foot}
      </text>
    </svg>
  );
}

function fileOf(box: HTMLElement): string {
  const place = (selector: string, x: number, y: number): Element[] => {
    const svg = box.querySelector(selector);
    if (svg === null) return [];
    const group = document.createElementNS('http://www.w3.org/2000/svg', 'g');
    group.setAttribute('transform', `translate(${x} ${y})`);
    group.append(...[...svg.children].map((child) => cloneWithInlineStyles(child)));
    return [group];
  };
  const background = getComputedStyle(document.documentElement).getPropertyValue('--surface').trim();
  return standaloneSvgText(EXPORT_IMAGE_SIZE.width, EXPORT_IMAGE_SIZE.height, background, [
    ...place('.stage-svg', 20, TOP),
    ...place('.studio__words', 0, 0),
  ]);
}
