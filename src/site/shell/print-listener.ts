import './print-listener.css';
import { currentHash, navigate } from '../../store/address/url-writer';
import { printVersionAddress } from '../../store/route';

/** The size that fits within the margins of both A4 and Letter paper, in pixels. */
const LONG = 960;
const SHORT = 700;

/** Ctrl+P prints the handout of a chapter or lecture. */
function onKeyDown(event: KeyboardEvent): void {
  const isPrint = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey && event.key === 'p';
  const printed = isPrint ? printVersionAddress(currentHash()) : null;
  if (printed === null) return;
  event.preventDefault();
  navigate(printed);
}

/** CSS that scales the window to fit one sheet. Its pictures were measured on screen and would otherwise be cut off. */
function sheetOf({ innerWidth: width, innerHeight: height }: Window): string {
  const isWide = width > height;
  const [x, y] = isWide ? [LONG, SHORT] : [SHORT, LONG];
  const page = `size:${isWide ? 'landscape' : 'portrait'};margin:12mm`;
  const root = `--dvh:${height / 100}px;width:${width}px;margin:auto;zoom:${Math.min(x / width, y / height)}`;
  return `@page{${page}}@media print{:root{${root}}}`;
}

/** Handles printing through Ctrl+P or the browser's menu, for as long as the page is open. */
export function listenToPrinting(): void {
  const { dataset } = document.documentElement;
  const sheet = document.createElement('style');
  let isDark = false;
  document.addEventListener('keydown', onKeyDown);
  window.addEventListener('beforeprint', () => {
    if (document.querySelector('.handout') !== null) return;
    // A page with `data-paper` has its own print layout.
    sheet.textContent = document.querySelector('[data-paper]') === null ? sheetOf(window) : '';
    document.head.append(sheet);
    isDark = dataset.theme === 'dark';
    if (isDark) dataset.theme = 'light';
  });
  window.addEventListener('afterprint', () => {
    sheet.remove();
    if (isDark) dataset.theme = 'dark';
    isDark = false;
  });
}
