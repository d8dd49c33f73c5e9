import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { type BundledFile, inlineIntoSingleFile } from './single-file-plugin.ts';
import { USER_CODE_FRAME_RELAY_SCRIPT } from './user-code-frame-plugin.ts';

const page = `<html><head><meta charset="utf-8" /><link rel="icon" href="data:,icon" />
<link rel="alternate" hreflang="en" href="./index.html" />
<link rel="manifest" href="./manifest.webmanifest" />
<script defer src="./old-browser.js"></script>
<script type="module" crossorigin src="./assets/index-a.js"></script>
<link rel="stylesheet" crossorigin href="./assets/index-b.css"></head><body>
<noscript><p><a href="./q/index.html">Questions</a></p></noscript></body></html>`;
const parts: BundledFile[] = [
  { name: 'index.html', text: page },
  { name: 'assets/index-a.js', text: 'const end = "</script>", begin = "<!--", price = "$&";' },
  { name: 'assets/index-b.css', text: 'p { color: red }' },
];

test('contains everything, and no script ends its element early', () => {
  const text = inlineIntoSingleFile(parts, 'const first = 1;');
  expect(text).not.toMatch(/\.\/|manifest/);
  expect(text).toContain('href="data:,icon"');
  expect(text).toContain('<style>p { color: red }</style>');
  expect(text).toContain('const end = "<\\/script>", begin = "\\x3C!--", price = "$&";');
  const scripts = [...text.matchAll(/<script[^>]*>(.*?)<\/script>/gs)].map(([, code]) => code);
  expect(scripts).toEqual(['const first = 1;', expect.stringContaining('const end')]);
  // The policy allows only these scripts.
  const digests = [...scripts, USER_CODE_FRAME_RELAY_SCRIPT].map(
    (code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`,
  );
  expect(text).toContain(`script-src ${digests.join(' ')} 'unsafe-eval';`);
});

test('refuses files that would be left out', () => {
  expect(() => inlineIntoSingleFile([...parts, { name: 'assets/font.woff2', text: '' }], '')).toThrow(/more files/);
  expect(() => inlineIntoSingleFile([...parts, { name: 'assets/later.js', text: '' }], '')).toThrow(
    /one \.js is expected/,
  );
  const [, ...rest] = parts;
  const asking = { name: 'index.html', text: page.replace('<body>', '<body><img src="./far.png">') };
  expect(() => inlineIntoSingleFile([asking, ...rest], '')).toThrow(/far\.png/);
});
