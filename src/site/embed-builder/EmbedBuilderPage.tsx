import { CHAPTER_LIST_TEXTS, EMBED_BUILDER_TEXTS, PROTOCOL_TEXTS, SCENARIO_TEXTS } from '../../i18n';
import { SiteSectionLinks } from '../../player/layout/SiteSectionLinks';
import { lazyComponent } from '../../player/loading/lazy-component';
import { loadAllScenarios } from '../../player/loading/preload-for-address';
import { PageShell } from '../shell/PageShell';
import './builder.css';

/** The embed builder. */
export function EmbedBuilderPage({ link }: { readonly link: string | null }) {
  return (
    <PageShell look="builder" page="embed">
      <SiteSectionLinks page="embed" />
      <LazyEmbedBuilder link={link} />
    </PageShell>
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
