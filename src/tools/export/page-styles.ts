/** Collects the page's styles and fonts for an exported image. */
const fonts = new Map<string, Promise<string>>();

/** A file as a data URL, because an SVG image cannot load external resources. */
function within(address: string): Promise<string> {
  const known = fonts.get(address) ?? (address.startsWith('data:') ? Promise.resolve(address) : read(address));
  fonts.set(address, known);
  // Forget a failure, so that the next attempt loads the file again.
  known.catch(() => fonts.delete(address));
  return known;
}

async function read(address: string): Promise<string> {
  const bytes = await (await fetch(address)).blob();
  return new Promise((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => done(String(reader.result));
    reader.onerror = () => fail(reader.error);
    reader.readAsDataURL(bytes);
  });
}

/** The page's style rules, with their fonts inlined. */
export async function rulesOfPage(isWanted = (_rule: string) => true): Promise<string[]> {
  const rules = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].map((rule) => ({ text: rule.cssText, home: sheet.href ?? document.baseURI })),
  );
  return Promise.all(
    rules
      .filter(({ text }) => isWanted(text))
      .map(async ({ text, home }) => {
        const font = text.startsWith('@font-face') ? /url\("?([^")]+)"?\)/.exec(text)?.[1] : undefined;
        return font === undefined ? text : text.replace(font, await within(new URL(font, home).href));
      }),
  );
}

export const fontFacesOfPage = async (families = /./): Promise<string> =>
  (await rulesOfPage((rule) => rule.startsWith('@font-face') && families.test(rule))).join('\n');

/** If the interface's font can't be loaded, an image uses a system font. */
export const interfaceFontFaces = () => fontFacesOfPage(/Source Sans 3"|Arrows/).catch(() => undefined);
