import { expect, onTestFinished, test, vi } from 'vitest';
import { showFencedBlocks, sourceTextOf } from './fenced-blocks';

const TEXT = 'servers 3\n\n&gt; Go';
const BLOCK = `<pre><code class="language-raft">${TEXT}</code></pre>`;
const eachLine = (wrap: (line: string, number: number) => string, between = '') =>
  TEXT.split('\n').map(wrap).join(between);

function pageOf(html: string): HTMLElement {
  const page = document.createElement('main');
  page.innerHTML = html;
  showFencedBlocks(page);
  showFencedBlocks(page);
  return page;
}

const textsIn = (page: Element) => [...page.querySelectorAll('raftarium-figure')].map(sourceTextOf);
const hiddenIn = (page: Element) => [...page.querySelectorAll('[data-raft-source]')].map(({ localName }) => localName);

test.each([
  ['CommonMark', `<pre><code class="language-raft">${TEXT}\n</code></pre>`],
  ['Pandoc', `<pre class="raft"><code>${TEXT}</code></pre>`],
  ['Pandoc, numbered', `<div class="sourceCode"><pre class="sourceCode raft"><code>${TEXT}</code></pre></div>`],
  [
    'Hugo',
    `<div class="highlight"><pre class="chroma"><code class="language-raft"><span class="ln">1</span>${TEXT}</code></pre></div>`,
  ],
  [
    'Hugo, numbered',
    `<div class="highlight"><div class="chroma"><table><tr><td><pre>1\n2</pre></td><td>${BLOCK}</td></tr></table></div></div>`,
  ],
  [
    'Jekyll',
    `<div class="language-raft highlighter-rouge"><div class="highlight"><pre class="highlight"><code>${TEXT}</code></pre></div></div>`,
  ],
  [
    'Sphinx',
    `<div class="highlight-raft notranslate"><div class="highlight"><pre><span></span>${TEXT}\n</pre></div></div>`,
  ],
  ['Jekyll, as a tag', `<figure class="highlight">${BLOCK}</figure>`],
  ['Prism', `<pre class="language-raft"><code>${eachLine((line) => `<span>${line}<br></span>`)}</code></pre>`],
  [
    'Docusaurus',
    `<div class="language-raft"><div><pre><code>${eachLine((line) => `<div>${line}<br></div>`)}</code></pre><button>Copy</button></div></div>`,
  ],
  [
    'Starlight',
    `<div class="expressive-code"><figure><pre data-language="raft"><code>${eachLine((line) => `<div><div>${line || '\n'}</div></div>`)}</code></pre></figure></div>`,
  ],
  [
    'Shiki',
    `<pre data-language="raft"><code>${eachLine((line) => `<span class="line">${line}</span>`, '\n')}</code></pre>`,
  ],
  ['Nuxt', `<pre class="language-raft"><code>${eachLine((line) => `<span class="line">${line}</span>`)}</code></pre>`],
  ['Marp', `<marp-pre><code class="language-raft">${TEXT}</code></marp-pre>`],
  ['reveal.js', `<pre><code class="raft hljs language-awk">${TEXT}</code><code class="raft">${TEXT}</code></pre>`],
  [
    'rows of a table',
    `<table data-language="raft">${eachLine((line, i) => `<tr><td>${i + 1}</td><td>${line}</td></tr>`)}</table>`,
  ],
])('a block of %s gets one figure, and is hidden with all its wrappers', (_, block) => {
  const page = pageOf(`${block}<pre><code class="language-js">go()</code></pre>`);
  expect([...page.children].map((child) => child.hasAttribute('data-raft-source'))).toEqual([true, false, false]);
  expect(page.children[1].localName).toBe('raftarium-figure');
  expect(textsIn(page)).toEqual(['servers 3\n\n> Go']);
});

test.each([
  ['a <div> after the text', `${TEXT}\n<div class="btn">Copy</div>`],
  ['a <div> before the text', `<div><span>Copy</span></div>${TEXT}`],
  ['a link', `${TEXT}<a class="codeCopyLink">Copy</a>`],
  ['a <div> among lines', `${eachLine((line) => `<div>${line}<br></div>`)}<div role="button">Copy</div>`],
  ['a <div> in a wrapper of the code', `<div class="copyable"><div class="copy">Copy</div><code>${TEXT}</code></div>`],
])('a copy button that is %s is not part of the scenario', (_, content) => {
  expect(textsIn(pageOf(`<pre class="raft">${content}</pre>`))).toEqual(['servers 3\n\n> Go']);
});

test('"// raft" marks a block without a language, but only as its first line', () => {
  const lines = '<span class="line">// raft</span><br><span class="line">servers 3</span><br>';
  const hexo = `<figure class="highlight"><table><tr><td><pre>1<br>2</pre></td><td><pre>${lines}</pre></td></tr></table></figure>`;
  const page = pageOf(`${hexo}<pre>// raft.go\npackage raft</pre><pre>go()\n// raft</pre>`);
  expect([textsIn(page), hiddenIn(page)]).toEqual([['// raft\nservers 3'], ['figure']]);
});

test('a wrapper with prose or further blocks stays in sight', () => {
  for (const more of ['<p>Prose</p>', 'Prose', '<img alt="">', BLOCK])
    expect(hiddenIn(pageOf(`<div class="highlight">${BLOCK}${more}</div>`))).not.toContain('div');
  expect(textsIn(pageOf(`<div class="highlight">${BLOCK}<p>Prose</p>${BLOCK}</div>`))).toHaveLength(2);
});

test('VitePress finds its wrappers in their places, also the tabs of a code group', () => {
  const tab = `<div class="language-raft"><span class="lang">raft</span>${BLOCK}</div>`;
  const page = pageOf(`<div class="vp-code-group"><div class="blocks">${tab}${tab}</div></div>${tab}`);
  expect(page.children).toHaveLength(2);
  expect(page.querySelectorAll('.blocks > *')).toHaveLength(2);
  expect(page.querySelectorAll('.blocks > div > raftarium-figure')).toHaveLength(2);
});

test('a figure follows its block: when the page edits it, moves it, copies it, renames it or removes it', () => {
  const page = pageOf(`${BLOCK}<p></p>`);
  const [block, figure] = page.children;
  const code = block.children[0];
  const after = (change: () => unknown) => {
    change();
    showFencedBlocks(page);
    return textsIn(page);
  };
  expect(after(() => code.replaceChildren('servers 5'))).toEqual(['servers 5']);
  after(() => page.append(block));
  expect(page.lastElementChild).toBe(figure);
  expect(textsIn(pageOf(page.innerHTML))).toEqual(['servers 5']);
  expect([after(() => code.setAttribute('class', 'language-js')), hiddenIn(page)]).toEqual([[], []]);
  expect(after(() => code.setAttribute('class', 'raft'))).toEqual(['servers 5']);
  expect(after(() => page.removeChild(block))).toEqual([]);
});

test.each([`<div class="raft">\n${TEXT}\n</div>`, `<div class="raft"><pre>${TEXT}</pre></div>`])(
  'a scenario in %j becomes a figure',
  (html) => expect(textsIn(pageOf(html))).toEqual(['servers 3\n\n> Go']),
);

test('other text with the class "raft" stays, with one warning if it could be a mistyped scenario', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  expect(textsIn(pageOf('<div class="raft">Raft</div><div class="raft">Hello there.\nGoodbye.</div>'))).toEqual([]);
  expect(warn).toHaveBeenCalledTimes(1);
});
