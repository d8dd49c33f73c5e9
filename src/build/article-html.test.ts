import { describe, expect, test } from 'vitest';
import { articleSectionsIn, notesOf } from '../activities/chapter/article-sections';
import { COURSE } from '../content/course';
import { FAQ_QUESTIONS } from '../content/faq';
import { RULE_LINES } from '../content/listing-links';
import { ARTICLE_TEXTS, LISTING_TEXTS, SUMMARY_TEXTS } from '../i18n';
import { parseRoute } from '../store/route';
import { renderArticle, renderMarkdown } from './article-html';

const ANCHORS = `why-consensus leader-election log-replication leader-failure who-can-be-leader network-partitions
  guarantees log-entries consistency-check log-repair election-restriction commit-rule leader-completeness persistence
  the-algorithm client-retries linearizable-reads timeouts log-compaction membership-changes in-production`.split(
  /\s+/,
);

const captured = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]);

describe.each(['en', 'zh-CN'])('the article in %s', async (language) => {
  const html = await renderArticle(language, null);

  test('has the published anchors, and every link leads somewhere', () => {
    const ids = captured(html, /<section id="(.*?)"/g);
    expect(ids).toEqual(['introduction', ...ANCHORS, 'beyond-raft']);
    const targets = captured(html, /<(?:main|section|h3|div) id="(.*?)"/g);
    expect(new Set(targets).size).toBe(targets.length);
    expect(targets).toEqual(expect.arrayContaining(captured(html, /href="#(.*?)"/g)));
    const routes = captured(html, /href="\.\/[\w.]*(#.*?)"/g).map(
      (hash) => parseRoute(hash.replaceAll('&amp;', '&'))?.page,
    );
    expect(new Set(routes)).toEqual(
      new Set([
        'learn',
        'practice',
        'reference',
        'scenarios',
        'teach',
        'embed',
        'story',
        'explain',
        'puzzle',
        'summary',
        'play',
      ]),
    );
  });

  test('each exercise leads back to its own section', () => {
    const sections = html.split('<section id="').filter((section) => section.includes('class="article__links"'));
    expect(sections.length).toBeGreaterThan(15);
    for (const section of sections) expect(section).toContain(`&amp;from=article/${section.split('"')[0]}"`);
  });

  test('shows which entries are safe without running a script', () => {
    expect(html).toContain('term-2" data-fate="safe"');
  });

  test('folds every note, with its anchor inside', () => {
    const prose = html.replace(/<div class="article__rule">.*/g, '');
    const notes = captured(prose, /<details class="article__note"><summary>.*?<\/summary><div id="(.*?)">\s*<p>/g);
    expect(notes).toEqual(articleSectionsIn('en').flatMap((section) => notesOf(section).map(({ anchor }) => anchor)));
    expect(prose.match(/<details/g)).toHaveLength(notes.length);
    expect(prose.match(/<\/div><\/details>/g)).toHaveLength(notes.length);
  });

  test('leaves the listing’s reasons as text, and links a label after each', async () => {
    const [{ reasons }, words] = await Promise.all([LISTING_TEXTS.load(language), ARTICLE_TEXTS.load(language)]);
    expect(html).toContain(`<small>${reasons.commitOwnTerm} <a href="#commit-rule">${words.section(12)}</a></small>`);
    expect(html).not.toContain('<small><a');
  });

  test('takes a rule box from each part', async () => {
    const rules = captured(html, /class="article__rule-label">.*?<\/b> (.+?)<\/p>/g);
    expect(rules).toHaveLength(COURSE.length);
    expect(rules).toContain((await SUMMARY_TEXTS.load(language)).lines['up-to-date'].says);
  });

  test('shows the lines that implement a rule in its box, with a link that runs them', async () => {
    const { lines, runLines } = await LISTING_TEXTS.load(language);
    const box = html.slice(html.indexOf('id="commit-rule"')).match(/class="article__rule">.*?<\/div>/)![0];
    expect(box).toContain(lines.countReplicas);
    expect(box).toMatch(new RegExp(`view=algorithm&amp;line=commitOwnTerm">${runLines}</a>`));
    expect(html.match(/class="excerpt"/g)).toHaveLength(Object.keys(RULE_LINES).length);
  });

  test('folds the code away until the section that introduces its notation', () => {
    const unfolded = html.replace(/<details class="article__note">.*?<\/details>/gs, '');
    expect(unfolded.indexOf('class="excerpt"')).toBeGreaterThan(unfolded.indexOf('id="log-entries"'));
  });

  test('has the section that each FAQ answer links to', () => {
    expect(FAQ_QUESTIONS.filter(({ article }) => !html.includes(` id="${article}"`))).toEqual([]);
  });
});

test('both languages have the same figures', () => {
  const figuresIn = (folder: string) =>
    articleSectionsIn(folder).map(({ markdown }) => captured(markdown, /^!\[.*\]\(([^ )]*)/gm));
  expect(figuresIn('zh')).toEqual(figuresIn('en'));
});

test('a figure shows its last step, and says when a rule is off', async () => {
  const [broken, safe] = await Promise.all(
    ['uncopied..counted', 'not-committed..with-it'].map((range) => renderMarkdown(`![A < B](tour-2#${range})`, 'en')),
  );
  expect(broken).toContain('article__off');
  expect(safe).not.toContain('article__off');
  expect(safe).toContain('>cake<');
  expect(safe).toContain('A &lt; B');
});

test.each([
  ['![x](tour#ready..nowhere)', 'unknown step, “nowhere”'],
  ['![x](tour#committed..ready)', 'must end after it starts'],
  ['![x](tour#ready..ready)', 'must end after it starts'],
  ['![x](tour#ready..committed@five)', 'rests outside'],
  ['![x](tour#ready..committed "Rule")', 'must be one image, or two'],
  ['![x](tour-3#serial..once "Rule")\n![y](tour-3#retry..twice)', 'off first'],
  ['![x](article#bad-link-again..undisturbed "Rule")\n![y](article#bad-link..deposed)', 'off first'],
  ['![x](article#bad-link..deposed "Rule")\n![y](article#weak-leader-again..replaced)', 'off first'],
  ['![x](photo.png)', 'must name a lesson'],
  ['**任期（term）**的', 'Move the punctuation'],
])('%s fails the build', (markdown, reason) => expect(renderMarkdown(markdown, 'en')).rejects.toThrow(reason));

test('tildes in ranges stay as they are', async () => {
  expect(await renderMarkdown('150~300 或 3~6', 'zh-CN')).toBe('<p>150~300 或 3~6</p>\n');
});
