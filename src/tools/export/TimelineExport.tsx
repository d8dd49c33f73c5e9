import { useCallback } from 'react';
import { useTexts } from '../../i18n';
import { timelineOf } from '../../picture/timeline/timeline-controller';
import { SHAPE_FONT, type Shape } from '../../picture/timeline/timeline-drawing';
import { Dialog } from '../../ui';
import { drawingOfElement } from './element-drawing';
import { ImageExport, type PageLook } from './ImageExport';
import { createSvgElement } from './svg-file';

/** The timeline's controls, which mean nothing in a file. */
const CONTROLS = '.timeline-seen, .timeline-overview, .timeline-head, .timeline-zoom, .timeline-tip';

function elementOf({ d, text, at, scale = 1, fill = 'none', stroke = 'none', width = 1, dash, opacity = 1 }: Shape) {
  const look = { transform: `translate(${at?.x ?? 0} ${at?.y ?? 0}) scale(${scale})`, fill, stroke, opacity };
  if (d !== undefined)
    return createSvgElement('path', {
      ...look,
      d,
      'stroke-width': width,
      'stroke-dasharray': dash?.join(' ') || 'none',
    });
  const style = `font: ${SHAPE_FONT} Arial, sans-serif`;
  return createSvgElement('text', { ...look, style, dy: '0.3em', 'text-anchor': 'middle' }, text);
}

export interface TimelineExportProps {
  readonly timeline: HTMLElement;
  readonly onClose: () => void;
}

/** Exports the part of the run that the timeline shows. */
export function TimelineExport({ timeline, onClose }: TimelineExportProps) {
  const { app, tables } = useTexts();
  const { title, key } = tables.timeline.export;
  const draw = useCallback(
    ({ fontFaces }: PageLook) => {
      const { messages, lanes, axis, height } = timelineOf(timeline).shapes();
      const [x, width] = [axis.left, axis.right - axis.left];
      const clipped = createSvgElement('svg', { x, width, height, viewBox: `${x} 0 ${width} ${height}` });
      clipped.append(...messages.map(elementOf));
      return drawingOfElement(timeline, {
        without: CONTROLS,
        under: [clipped, ...lanes.map(elementOf)],
        caption: key,
        fontFaces,
      });
    },
    [timeline, key],
  );
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Esc should close only the dialog, not what's behind it.
    <div onKeyDown={(event) => event.stopPropagation()}>
      <Dialog title={title} closeLabel={app.close} shape="wide" onClose={onClose}>
        <div className="share-part">
          <ImageExport draw={draw} name="timeline" />
        </div>
      </Dialog>
    </div>
  );
}
