/** Exports the current picture as a standalone image. */

import { cloneWithInlineStyles } from '../../../picture/primitives/inline-styles';
import { canvasOfSvg, createSvgElement, standaloneSvgText } from '../../../tools/export/svg-file';

const FONTS = "'Source Sans 3', Arial, 'Liberation Sans', Helvetica, 'Noto Sans CJK SC', 'PingFang SC', sans-serif";

/** The stage as SVG text, or as a data URL of a PNG at twice its size. */
export async function takeStageScreenshot(as: 'svg' | 'png'): Promise<string> {
  const stage = document.querySelector<SVGSVGElement>(':is(.embed__stage, .tour__stage) .stage-svg');
  if (stage === null) throw new Error('There is no picture, because the cluster is not shown.');
  const { x, y, width, height } = stage.viewBox.baseVal;
  const title = createSvgElement('title', {}, stage.getAttribute('aria-label') ?? '');
  const marks = createSvgElement('g', { transform: `translate(${-x} ${-y})` });
  marks.append(...[...stage.children].map((child) => cloneWithInlineStyles(child)));
  // A standalone file can't load the page's fonts, so list system fonts as fallbacks.
  for (const text of marks.querySelectorAll('[font-family]')) text.setAttribute('font-family', FONTS);
  const svg = standaloneSvgText(width, height, getComputedStyle(document.body).backgroundColor, [title, marks]);
  return as === 'svg' ? svg : (await canvasOfSvg(svg, width, height, 2)).toDataURL('image/png');
}
