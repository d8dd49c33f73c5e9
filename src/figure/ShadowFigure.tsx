import { type ComponentProps, type CSSProperties, useLayoutEffect, useRef, useState } from 'react';
import type { createPortal } from 'react-dom';
import { FigureBoundary, FigureView, type FigureViewProps } from './FigureView';
import { figureCss, figureRootOf } from './figure-styles';

interface PortalProps {
  /** `createPortal` from react-dom, which `raftarium/react` loads only once a figure is shown. Null until then. */
  readonly portal: typeof createPortal | null;
}

export interface ShadowFigureProps extends FigureViewProps, PortalProps {
  readonly id?: string;
  readonly lang?: string;
  readonly className?: string;
  readonly style?: CSSProperties;
}

/**
 * A figure in a React page, inside a shadow root. On a server, it renders its first picture as a template. The browser
 * turns that into the shadow root while parsing, so React finds the empty element that it expects.
 */
export function ShadowFigure({ text, texts, base, likelyBase, portal, ...attributes }: ShadowFigureProps) {
  const view = <FigureView text={text} texts={texts} base={base} likelyBase={likelyBase} />;
  if (typeof document !== 'undefined')
    return (
      <FigureBoundary text={text}>
        <ShadowHost portal={portal} {...attributes}>
          {view}
        </ShadowHost>
      </FigureBoundary>
    );
  return (
    <div {...attributes}>
      <template {...{ shadowrootmode: 'open' }}>
        {/* biome-ignore lint/security/noDangerouslySetInnerHtml: our own CSS, which React 18 would escape. */}
        <style dangerouslySetInnerHTML={{ __html: figureCss() }} />
        {view}
      </template>
    </div>
  );
}

export function ShadowHost({ children, portal, ...attributes }: ComponentProps<'div'> & PortalProps) {
  const host = useRef<HTMLDivElement>(null);
  const [root, setRoot] = useState<ShadowRoot | null>(null);
  useLayoutEffect(() => setRoot(portal && host.current && figureRootOf(host.current)), [portal]);
  return (
    <div ref={host} {...attributes}>
      {root && portal?.(children, root)}
    </div>
  );
}
