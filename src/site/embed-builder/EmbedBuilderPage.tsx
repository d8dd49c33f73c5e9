import { CHAPTER_LIST_TEXTS, EMBED_BUILDER_TEXTS, PROTOCOL_TEXTS, SCENARIO_TEXTS } from '../../i18n';
import { SectionLinks } from '../../player/layout/SectionLinks';
import { lazyComponent } from '../../player/loading/lazy-component';
import { loadAllScenarios } from '../../player/loading/preload-for-address';
import { PageFrame } from '../shell/PageFrame';
import './builder.css';

/** The embed builder. */
export function EmbedBuilderPage({ link }: { readonly link: string | null }) {
  return (
    <PageFrame look="builder" page="embed">
      <SectionLinks page="embed" />
      <LazyEmbedBuilder link={link} />
    </PageFrame>
  );
}

const LazyEmbedBuilder = lazyComponent<{ readonly link: string | null }>(
  async () => {
    // The initial draft names a scenario.
    const [{ EmbedBuilder: Builder }] = await Promise.all([import('./EmbedBuilder'), loadAllScenarios()]);
    return Builder;
  },
  ({ children }) => <main className="builder__main">{children}</main>,
  [EMBED_BUILDER_TEXTS, SCENARIO_TEXTS, CHAPTER_LIST_TEXTS, PROTOCOL_TEXTS],
);
