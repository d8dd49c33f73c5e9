/** Exports a post as a file for sites that don't allow scripts. */
import { escapeXml } from '../../figure/svg-markup';
import { fontFacesOfPage } from '../../tools/export/page-styles';
import { renderGif } from '../../tools/export/render-gif';
import { renderVideo, type VideoJob } from '../../tools/export/render-video';
import { sharpPngOf, svgToPng } from '../../tools/export/svg-file';
import { drawFilm, drawNumberedPicture } from './draw-post';
import { framesOfPost, type Post } from './post-stills';

export type PostFormat = 'animation' | 'picture' | 'gif' | 'video';

/** GIFs compress poorly, so they get a lower frame rate and resolution. */
const FILMS = { gif: { frameMs: 100, scale: 1.5 }, video: { frameMs: 40, scale: 2 } };

export const secondsOfPost = (post: Post): number =>
  Math.round((framesOfPost(post, FILMS.gif.frameMs).length * FILMS.gif.frameMs) / 1000);

/** The frame that stands for an animation, as SVG. Its motion takes too long to draw for a preview. */
export function previewOfPost(post: Post): string {
  const film = drawFilm(post, Number.MAX_SAFE_INTEGER, '');
  return film.frame(film.poster);
}

const FONT_LOAD_MS = 200;
const PAINT_MS = 30;

/**
 * Warms up the fonts. The first image that uses a font may be drawn before it's decoded, and no event says when it is.
 */
async function preloadFonts(fontFaces: string): Promise<void> {
  const texts = [
    "400 9px 'Source Serif 4'",
    "600 9px 'Source Serif 4'",
    "9px 'Source Sans 3'",
    "9px 'Raftarium Arrows'",
  ].map((font) => `<text y="9" style="font: ${font}">a←</text>`);
  const content = `<style>${escapeXml(fontFaces)}</style>${texts.join('')}`;
  await svgToPng(`<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">${content}</svg>`, 9, 9, 1);
  await new Promise((done) => setTimeout(done, FONT_LOAD_MS));
}

/** Renders a post in the given format. Returns null if the export is canceled. */
export async function postFile(
  post: Post,
  format: PostFormat,
  progress: VideoJob['progress'],
): Promise<{ readonly blob: Blob; readonly ending: string } | null> {
  // Laying out a film blocks the page, so let it show the progress first.
  await new Promise((done) => setTimeout(done, PAINT_MS));
  if (format === 'animation') {
    const { ANIMATION_FRAME_MS, drawAnimation } = await import('../../figure/draw-animation');
    const drawing = await drawAnimation(drawFilm(post, ANIMATION_FRAME_MS, ''), progress, {
      theme: post.theme,
      hasBackground: true,
    });
    return drawing && { blob: new Blob([drawing.svg], { type: 'image/svg+xml' }), ending: 'svg' };
  }
  const fontFaces = await fontFacesOfPage();
  await preloadFonts(fontFaces);
  if (format === 'picture') {
    const blob = await sharpPngOf(drawNumberedPicture(post, fontFaces));
    if (blob === null) throw new Error('The browser has drawn nothing.');
    return { blob, ending: 'png' };
  }
  const film = drawFilm(post, FILMS[format].frameMs, fontFaces);
  const job = { ...film, ...FILMS[format], frame: async (n: number) => film.frame(n), progress };
  if (format === 'video') return renderVideo(job);
  const blob = await renderGif(job);
  return blob && { blob, ending: 'gif' };
}
