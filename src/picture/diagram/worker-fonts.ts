/** A font for a worker to load. `source` names its file as a CSS `url(…)` value. */
export interface FontSource {
  readonly family: string;
  readonly source: string;
  readonly weight: string;
}

/** The page's font files. A worker has to load them itself. */
export function pageFontSources(page: Document): FontSource[] {
  return [...page.styleSheets].flatMap((sheet) =>
    rulesOf(sheet).flatMap((rule) => {
      if (typeof CSSFontFaceRule === 'undefined' || !(rule instanceof CSSFontFaceRule)) return [];
      const { style } = rule;
      const address = /url\((["']?)([^"')]+)\1\)/.exec(style.getPropertyValue('src'))?.[2];
      if (address === undefined) return [];
      const source = `url(${JSON.stringify(new URL(address, sheet.href ?? page.baseURI).href)})`;
      const family = style.getPropertyValue('font-family').replaceAll(/["']/g, '');
      return [{ family, source, weight: style.getPropertyValue('font-weight') }];
    }),
  );
}

/** A style sheet's rules, or none if it comes from another origin, such as an extension, and can't be read. */
function rulesOf(sheet: CSSStyleSheet): CSSRule[] {
  try {
    return [...sheet.cssRules];
  } catch {
    return [];
  }
}

/** Loads the page's fonts in a worker. Ignores those that fail. */
export async function loadWorkerFonts(thread: WorkerGlobalScope, fonts: readonly FontSource[]): Promise<void> {
  const load = async ({ family, source, weight }: FontSource) => {
    const face = await new FontFace(family, source, { weight }).load();
    thread.fonts.add(face);
  };
  await Promise.allSettled(fonts.map(load));
}
