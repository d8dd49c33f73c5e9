import { memo } from 'react';
import { type Language, loadTexts } from '../../i18n';
import { Thumbnail } from '../../views/Thumbnail';

async function loadPoster(language: string, text: string) {
  const [{ drawPoster }, { stage }] = await Promise.all([import('./scenario-poster'), loadTexts(language as Language)]);
  // A task for each picture lets the page respond while a screenful of scenarios compiles.
  await new Promise((resolve) => setTimeout(resolve));
  const poster = drawPoster(text, stage);
  return () => poster;
}

/** A small picture of a scenario. The compiler loads, and the text is compiled, only once it scrolls into view. */
export const ScenarioPicture = memo(function ScenarioPicture({ text }: { readonly text: string }) {
  return <Thumbnail pictures={loadPoster} id={text} />;
});
