import './share.css';
import { useEffect, useState } from 'react';
import type { Drawing, DrawingOptions } from '../../figure/draw-stills';
import { PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { downloadRunFile } from '../../store/commands/download-run';
import { Button, Icon } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { interfaceFontFaces } from './page-styles';
import { sharpPngOf, svgDataUrl } from './svg-file';

export type PageLook = Pick<DrawingOptions, 'theme' | 'hasBackground' | 'fontFaces'>;

/** The page's theme and interface font. */
export async function lookOfPage(): Promise<PageLook> {
  const fontFaces = await interfaceFontFaces();
  return {
    theme: document.documentElement.dataset.theme?.endsWith('light') ? 'light' : 'dark',
    hasBackground: true,
    fontFaces,
  };
}

/** Downloads a file that's named after the run and, by default, the current time. */
export function saveFile(
  store: AppStore,
  blob: Blob | null,
  ending: string,
  name = `${Math.floor(store.time() / 1000)}ms`,
): void {
  if (blob === null) store.notify({ type: 'notSaved' });
  else downloadRunFile(store, blob, `${name}.${ending}`);
}

interface ImageExportProps {
  /** The preview is redrawn whenever this function changes. */
  readonly draw: (look: PageLook) => Drawing | Promise<Drawing>;
  readonly name?: string;
  /** The file's name, for an image that isn't of the page's run. A dark image gets a suffix. */
  readonly fileName?: string;
}

/** The buttons that save an image, and its preview. */
export function ImageExport({ draw, name, fileName }: ImageExportProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).share;
  const theme = useAppState(({ settings }) => settings.theme);
  const [preview, setPreview] = useState<string | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `lookOfPage` reads the theme from the document.
  useEffect(() => {
    let isCurrent = true;
    lookOfPage()
      .then(draw)
      .then(
        ({ svg }) => isCurrent && setPreview(svgDataUrl(svg)),
        () => isCurrent && setPreview(null),
      );
    return () => {
      isCurrent = false;
    };
  }, [draw, theme]);
  const save = async (ending: string) => {
    store.pause();
    const fileOf = (drawing: Drawing) =>
      ending === 'png' ? sharpPngOf(drawing) : new Blob([drawing.svg], { type: 'image/svg+xml' });
    const look = lookOfPage();
    const blob = await look
      .then(draw)
      .then<Blob | null>(fileOf)
      .catch(() => null);
    if (blob === null || fileName === undefined) return saveFile(store, blob, ending, name);
    downloadBlobWithSafeName(blob, (await look).theme === 'dark' ? `${fileName}-dark` : fileName, ending);
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a tall preview has to be scrollable by keyboard. */}
      <div className="share-preview" tabIndex={0}>
        {preview !== null && <img src={preview} alt={texts.preview} />}
      </div>
      <div className="wrap">
        {['svg', 'png'].map((ending) => (
          <Button key={ending} icon={<Icon name="save" />} onClick={({ detail }) => detail < 2 && save(ending)}>
            {ending.toUpperCase()}
          </Button>
        ))}
      </div>
    </>
  );
}
