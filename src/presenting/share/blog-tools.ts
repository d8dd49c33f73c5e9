/** How each tool loads `figure.js`. The Embed page shows these steps. */

export interface BlogTool {
  /** The folder in the author's project where `figure.js` goes, or null if it goes next to the post. */
  readonly folder: string | null;
  /** A line that the tool's configuration needs. */
  readonly setting?: { readonly file: string; readonly line: string };
  /** The URL of the published folder, for a tool that can't work it out. The author can enter a different one. */
  readonly base?: string;
  /** Returns the code that loads `figure.js` from a post, given its folder's URL. Absent if `setting` loads it. */
  readonly loader?: (base: string) => string;
  /** Where an image goes and how a post refers to it, for a tool that doesn't publish the files next to a post. */
  readonly images?: {
    readonly folder: string;
    readonly url: (file: string) => string;
    /** Whether the author may have to add the site's own path to the URL, because the tool doesn't. */
    readonly needsSitePath?: true;
    readonly setting?: BlogTool['setting'];
  };
  /** The post's syntax, if plain HTML won't work. MDX needs JSX, and templates would interpret a scenario's braces. */
  readonly syntax?: 'mdx' | 'shortcode' | 'template' | 'vue';
}

const scriptTag = (base: string) => `<script src="${base}figure.js" defer></script>`;

const below = (path: string) => (file: string) => `/${path}${file}`;

const TOOLS = {
  'HTML / Markdown': { folder: null, base: '', loader: scriptTag },
  Jekyll: {
    folder: 'assets/',
    loader: () => `<script src="{{ '/assets/figure.js' | relative_url }}" defer></script>`,
    images: { folder: 'assets/', url: (file: string) => `{{ '/assets/${file}' | relative_url }}` },
    syntax: 'template',
  },
  Hugo: {
    folder: 'static/',
    setting: {
      file: 'layouts/shortcodes/raft.html',
      line: '<script src="{{ relURL "figure.js" }}" defer></script><pre class="raft" {{ with .Get "lang" }}lang="{{ . }}"{{ end }} style="height: {{ .Get "height" }}px; overflow: auto">{{ .Inner }}</pre>',
    },
    images: { folder: 'static/', url: below(''), needsSitePath: true },
    syntax: 'shortcode',
  },
  MkDocs: { folder: 'docs/', setting: { file: 'mkdocs.yml', line: 'extra_javascript: [figure.js]' } },
  Docusaurus: { folder: 'src/', loader: () => "import '@site/src/figure.js';", syntax: 'mdx' },
  VitePress: {
    folder: null,
    // Vue reports a mismatch if the figure appears before the page is hydrated.
    loader: () =>
      "<script setup>\nimport { onMounted } from 'vue';\nonMounted(() => import('./figure.js'));\n</script>",
    syntax: 'vue',
  },
  Astro: {
    folder: 'public/',
    base: '/',
    loader: scriptTag,
    images: { folder: 'public/', url: below(''), needsSitePath: true },
  },
  Eleventy: {
    folder: 'js/',
    setting: {
      file: 'eleventy.config.js',
      line: "eleventyConfig.addPassthroughCopy({ 'js/figure.js': 'figure.js' });",
    },
    images: {
      folder: 'img/',
      url: below('img/'),
      needsSitePath: true,
      setting: { file: 'eleventy.config.js', line: "eleventyConfig.addPassthroughCopy('img');" },
    },
    base: '/',
    loader: scriptTag,
    syntax: 'template',
  },
  Hexo: {
    folder: 'source/',
    setting: { file: '_config.yml', line: 'skip_render: figure.js' },
    images: { folder: 'source/images/', url: below('images/') },
    base: '/',
    loader: scriptTag,
    syntax: 'template',
  },
} as const satisfies Record<string, BlogTool>;

export type BlogToolName = keyof typeof TOOLS;
export const BLOG_TOOLS: Readonly<Record<BlogToolName, BlogTool>> = TOOLS;
