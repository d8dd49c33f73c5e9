/** Exports results as a CSV file, or plots as SVG or PNG. Each file records the parameters and seeds. */
import type { LabTexts } from '../../i18n';
import { type Experiment, type ExperimentResults, resultsMetadataLines, resultsToCsv } from '../../lab';
import { cloneWithInlineStyles } from '../../picture/primitives/inline-styles';
import { createSvgElement, standaloneSvgText, svgToPng } from '../../tools/export/svg-file';
import { downloadBlob } from '../../ui/download';

const LINE = 16;
const MARGIN = 20;

export function downloadResultsCsv(experiment: Experiment, results: ExperimentResults): void {
  downloadBlob(new Blob([resultsToCsv(experiment, results)], { type: 'text/csv' }), `raftarium-${experiment.id}.csv`);
}

/** All plots of the page in one picture, in the same layout, above the parameters and seeds. */
export async function downloadPlots(experiment: Experiment, texts: LabTexts, as: 'svg' | 'png'): Promise<void> {
  const plots = [...document.querySelectorAll<SVGSVGElement>('.plot__svg')];
  if (plots.length === 0) return;
  const bounds = plots.map((plot) => plot.getBoundingClientRect());
  const scale = plots[0].viewBox.baseVal.width / bounds[0].width;
  const left = Math.min(...bounds.map((one) => one.left));
  const top = Math.min(...bounds.map((one) => one.top));
  const width = Math.ceil((Math.max(...bounds.map((one) => one.right)) - left) * scale) + 2 * MARGIN;
  const below = Math.ceil((Math.max(...bounds.map((one) => one.bottom)) - top) * scale);
  const notes = wrap(
    [texts.experiments[experiment.id]?.title ?? '', ...resultsMetadataLines(experiment)],
    Math.floor(width / 6.4),
  );
  const height = below + notes.length * LINE + 3 * MARGIN;
  const style = getComputedStyle(document.documentElement);
  const font = { fill: style.getPropertyValue('--ink-2'), 'font-family': 'sans-serif', 'font-size': 12 };
  const text = standaloneSvgText(width, height, style.getPropertyValue('--surface'), [
    createSvgElement('desc', {}, resultsMetadataLines(experiment).join('\n')),
    ...plots.map((plot, i) => {
      const [x, y] = [bounds[i].left - left, bounds[i].top - top].map((at) => MARGIN + at * scale);
      const group = createSvgElement('g', { transform: `translate(${x} ${y})` });
      group.append(...[...plot.children].map((child) => cloneWithInlineStyles(child)));
      return group;
    }),
    ...notes.map((note, i) => createSvgElement('text', { x: MARGIN, y: below + 2 * MARGIN + i * LINE, ...font }, note)),
  ]);
  // PNG files have twice the size, for print and slides.
  const file = as === 'svg' ? new Blob([text], { type: 'image/svg+xml' }) : await svgToPng(text, width, height, 2);
  if (file !== null) downloadBlob(file, `raftarium-${experiment.id}.${as}`);
}

/** Wraps text at a maximum number of characters. */
function wrap(texts: readonly string[], most: number): string[] {
  return texts.flatMap((text) => {
    const lines = [''];
    for (const word of text.split(' ')) {
      const last = lines[lines.length - 1];
      if (last !== '' && last.length + word.length >= most) lines.push(word);
      else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
    }
    return lines;
  });
}
