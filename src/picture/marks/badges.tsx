/** Small marks for a server and a term, used in tables, timelines, and headings. */
import { estimateTextWidth } from '../primitives/geometry';
import { MarkView } from './MarkView';
import type { Mark, ServerMark } from './mark-types';
import { BADGE, MIN_FONT } from './sizes';
import '../primitives/symbols.css';
import './marks.css';

const ALONE = { key: '', layer: 0, opacity: 1, isAside: true };

interface BadgeProps {
  readonly term: number;
  readonly x?: number;
  readonly y?: number;
}

interface ServerBadgeProps extends BadgeProps {
  readonly look: ServerMark['look'];
  readonly status?: ServerMark['status'];
}

/** A server's disc without any text, centered on `x` and `y`. A leader's crown extends above it. */
export function ServerBadge({ look, status = 'up', term, x = 0, y = 0 }: ServerBadgeProps) {
  const mark: Mark = {
    ...ALONE,
    type: 'server',
    id: 0,
    x,
    y,
    r: BADGE.r,
    term,
    look: status === 'crashed' ? 'follower' : look,
    status,
    name: '',
    description: '',
    termText: '',
    termNumber: '',
  };
  return <MarkView mark={mark} />;
}

export function TermChip({ term, text = String(term), x = 0, y = 0 }: BadgeProps & { readonly text?: string }) {
  const width = estimateTextWidth(text, MIN_FONT) + 11;
  const mark: Mark = {
    ...ALONE,
    type: 'pill',
    look: 'ask',
    x,
    y,
    width,
    height: 17,
    term,
    lines: [text],
    font: MIN_FONT,
  };
  return <MarkView mark={mark} />;
}
