/** Tells users of old browsers what the page needs. A classic script, so that browsers of 2017 can run it. */

import { oldBrowserWarning as english } from '../../../i18n/en/site/old-browser';
import { OLDEST_SUPPORTED_BROWSERS } from '../../../i18n/oldest-browser-versions';
import { oldBrowserWarning as chinese } from '../../../i18n/zh/site/old-browser';

/** Checks the newest browser features that the page needs. */
function canRun(): boolean {
  try {
    return 'toSorted' in Array.prototype && /(?<=a)b/.test('ab');
  } catch {
    return false;
  }
}

/** Replaces the page and prevents it from starting. */
function showMessage(): void {
  const root = document.getElementById('root');
  const isChinese = /^zh/i.test(navigator.language);
  const note = document.createElement('p');
  note.id = 'old-browser';
  note.setAttribute('role', 'alert');
  // The styles are inline, because an old browser may not understand the style sheets either.
  note.style.cssText = 'max-width:36em;margin:2em;font-size:18px;line-height:1.5';
  note.lang = isChinese ? 'zh-CN' : 'en';
  note.textContent = (isChinese ? chinese : english)(OLDEST_SUPPORTED_BROWSERS);
  root?.parentNode?.replaceChild(note, root);
  document.querySelector('[data-prerendered]')?.remove();
}

if (!canRun()) {
  // `readystatechange` fires once the document has been parsed, before any module script runs.
  if (document.readyState === 'loading') document.addEventListener('readystatechange', showMessage, { once: true });
  else showMessage();
}
