import { useCallback, useEffect, useState } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../i18n';
import { useFrameSelector } from '../store';
import './hover-legend.css';

/** The server or message on the stage that is hovered or focused. */
interface HoverTarget {
  /** The server's id; 0 for a message. */
  readonly server: number;
  readonly name: string;
}

/** Explains the hovered mark at the lower edge of the stage. */
export function HoverLegend() {
  const { legend } = useTexts(DIALOG_TEXTS);
  const pointed = usePointed();
  const id = pointed?.server ?? 0;
  const look = useFrameSelector(useCallback((frame: Frame) => lookAt(frame, id), [id]));
  if (pointed === null) return null;
  // Messages show their name, servers the meaning of their mark if it has one.
  return (
    <p className="sign" aria-hidden="true">
      {look === null ? pointed.name : legend[look] || pointed.name}
    </p>
  );
}

function lookAt({ servers }: Frame, id: number) {
  const server = servers[id - 1];
  if (server === undefined) return null;
  return server.status === 'up' ? server.role : server.status;
}

function usePointed(): HoverTarget | null {
  const [pointed, setPointed] = useState<HoverTarget | null>(null);
  useEffect(() => {
    const picture = document.querySelector('.stage-pane__picture');
    const ending = new AbortController();
    const look = ({ target }: { readonly target: EventTarget | null }) => {
      const mark = target instanceof Element ? target.closest('[data-server], [data-message]') : null;
      const name = mark?.querySelector('.hit')?.getAttribute('aria-label');
      setPointed(mark && name ? { server: Number(mark.getAttribute('data-server')), name } : null);
    };
    // This component mounts on hover or focus, so the first event has already passed.
    look({ target: picture?.querySelector('.hit:is(:hover, :focus)') ?? null });
    const leave = () => setPointed(null);
    for (const type of ['pointerover', 'focusin']) picture?.addEventListener(type, look, { signal: ending.signal });
    for (const type of ['pointerleave', 'focusout']) picture?.addEventListener(type, leave, { signal: ending.signal });
    return () => ending.abort();
  }, []);
  return pointed;
}
