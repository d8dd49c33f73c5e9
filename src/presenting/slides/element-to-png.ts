/** This module renders an element as a PNG, by having the browser lay it out inside an SVG with the page's styles. */
import { rulesOfPage } from '../../tools/export/page-styles';

const XML = 'http://www.w3.org/2000/svg';

/**
 * A PNG of an element, in the light theme. Rejects if a font can't be loaded.
 *
 * @param scale the number of image pixels per CSS pixel
 */
export async function pngOfElement(element: HTMLElement, scale: number): Promise<Uint8Array> {
  const size = { width: element.offsetWidth * scale, height: element.offsetHeight * scale };
  const root = document.createElementNS(XML, 'svg');
  const place = document.createElementNS(XML, 'foreignObject');
  for (const [name, value] of Object.entries(size)) {
    root.setAttribute(name, String(value));
    place.setAttribute(name, String(value));
  }
  root.setAttribute('data-theme', 'light');
  const sheet = document.createElementNS(XML, 'style');
  // Lazy chunks bring their own styles, so each picture collects them again.
  sheet.textContent = (await rulesOfPage()).join('\n');
  const copy = element.cloneNode(true) as HTMLElement;
  // On the page, the element may be positioned off screen.
  copy.style.position = 'static';
  // Safari does not apply a viewBox to the positioned parts of a foreignObject, so CSS scales them.
  copy.style.transform = `scale(${scale})`;
  copy.style.transformOrigin = '0 0';
  place.append(copy);
  root.append(sheet, place);
  const image = new Image();
  // An image from a blob URL would taint the canvas.
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(new XMLSerializer().serializeToString(root))}`;
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), size);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'));
  if (blob === null) throw new Error('The browser could not draw the picture.');
  return new Uint8Array(await blob.arrayBuffer());
}
