/** Chooses a window's layout. This file avoids React, because the page's first script needs it too. */
type Form = 'wide' | 'medium' | 'narrow';

export interface PageLayout {
  /** The size class of the window. `narrow` means one column with a footer, and it also applies to short windows. */
  readonly form: Form;
  /** The size of the window, in pixels of the scaled page. */
  readonly width: number;
  readonly height: number;
  /** Whether this is the medium layout with the projector theme, which uses `LECTURE_SPLIT_WIDTH`. */
  readonly lecture: boolean;
}

const WIDE = 1200;
const MEDIUM = 800;
const TIGHT = 1400;
const SHORT = 840;
const TALL = 1150;
/** Windows shorter than this, such as phones in landscape, get the narrow layout no matter how wide they are. */
const FLAT = 480;
/** Windows shorter than this have no room for the medium layout's stage, unless they use the projector theme. */
const MEDIUM_HEIGHT = 640;
/**
 * Small windows shorter than this, such as those zoomed to 400%, only have room for one row of buttons at the bottom.
 */
const LOW = 400;
/** A window shorter than `FLAT` gets two columns if it's at least this wide. */
const FLAT_WIDTH = 640;
/** From this width, the playback controls fit under one of two columns, so that the other can have the full height. */
const SPLIT_WIDTH = 1000;
/** Like `SPLIT_WIDTH`, but for lectures, whose logs need a wider column. */
const LECTURE_SPLIT_WIDTH = 1080;

/** The layout for a window of this size, in pixels of the scaled page. */
export function pageLayoutFor(width: number, height: number, isProjected = false): PageLayout {
  const form = formOf(width, height, isProjected);
  return { form, width, height, lecture: isProjected && form === 'medium' };
}

function formOf(width: number, height: number, isProjected: boolean): Form {
  if (width < MEDIUM || height < FLAT) return 'narrow';
  if (width >= WIDE) return 'wide';
  return isProjected || height >= MEDIUM_HEIGHT ? 'medium' : 'narrow';
}

/** The CSS classes of a layout. Style sheets use them instead of media queries, which ignore the page's scale. */
export function layoutClassNames({ form, width, height, lecture }: PageLayout, page = 'page'): string {
  const short = height < SHORT ? `${page}--short` : '';
  const tall = height >= TALL ? `${page}--tall` : '';
  const flat = form === 'narrow' && width >= (height < FLAT ? FLAT_WIDTH : MEDIUM) ? `${page}--flat` : '';
  const low = width < FLAT_WIDTH && height < LOW ? `${page}--low` : '';
  const tight = width < TIGHT ? `${page}--tight` : '';
  const splitWidth = lecture ? LECTURE_SPLIT_WIDTH : SPLIT_WIDTH;
  const split = form !== 'narrow' && width >= splitWidth && height < TALL ? `${page}--split` : '';
  return [page, `${page}--${form}`, short, tall, flat, low, tight, split, lecture ? `${page}--lecture` : '']
    .filter(Boolean)
    .join(' ');
}
