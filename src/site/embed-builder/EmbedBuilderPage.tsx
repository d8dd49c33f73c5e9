import { useMemo } from 'react';
import { latestText } from '../../activities/example/saved-texts';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { linkFragmentOf } from '../../engine/share/parse-run-text';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { lastRunAddress } from '../../store/address/last-viewed-run';
import { PageHeading } from '../../views/layout/PageHeading';
import { SiteSectionLinks } from '../../views/layout/SiteSectionLinks';
import { PageShell } from '../shell/PageShell';
import { EmbedBuilder } from './EmbedBuilder';
import { FigureBuilder } from './FigureBuilder';
import { useFilesPlace } from './FilesPlace';
import './builder.css';

/** The text that the run of a link was made from, or null. */
function textIn(link: string | null): string | null {
  const run = decodeAnyRun(new URLSearchParams(linkFragmentOf(link ?? '') ?? '').get('run') ?? '');
  return (run.ok && run.value.text) || null;
}

/** Makes a figure, or an embed. The figure comes first, unless the page was opened for a story, or a run without a text. */
export function EmbedBuilderPage({ link }: { readonly link: string | null }) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const given = useMemo(() => textIn(link), [link]);
  const atHand = useMemo(() => given ?? textIn(lastRunAddress()) ?? latestText()?.text ?? null, [given]);
  const place = useFilesPlace();
  const builders = [
    <FigureBuilder key={`figure ${given}`} given={atHand} place={place} />,
    <EmbedBuilder key="embed" link={link} place={place} />,
  ];
  const isFromReader = new URLSearchParams(linkFragmentOf(link ?? '') ?? '').has('story');
  return (
    <PageShell look="builder" page="embed">
      <SiteSectionLinks page="embed" />
      <main>
        <div className="builder__title intro">
          <PageHeading>{texts.title}</PageHeading>
        </div>
        {link === null || (given !== null && !isFromReader) ? builders : builders.toReversed()}
      </main>
    </PageShell>
  );
}
