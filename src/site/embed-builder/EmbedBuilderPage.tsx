import { useMemo } from 'react';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { EmbedBuilder } from './EmbedBuilder';
import { FigureBuilder } from './FigureBuilder';
import './builder.css';

/** The scenario that an encoded run was compiled from, or null. */
function textOfRun(encoded: string): string | null {
  const run = decodeAnyRun(encoded);
  return (run.ok && run.value.text) || null;
}

/** `#embed` and links with a `figure` field share a figure. Any other link, or a run without text, opens the iframe builder. */
export function EmbedBuilderPage({ link }: { readonly link: string | null }) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const fields = new URLSearchParams(link?.slice(1));
  const run = fields.get('run') ?? '';
  const given = useMemo(() => textOfRun(run), [run]);
  const isFigure = link === null || (fields.has('figure') && (given !== null || run === ''));
  return (
    <PageShell look="builder" page="embed">
      <main>
        <div className="builder__title intro">
          <PageHeading>{isFigure ? texts.title : texts.frameTitle}</PageHeading>
          {!isFigure && <p>{texts.about}</p>}
        </div>
        {isFigure ? (
          <FigureBuilder key={link} given={given} tour={fields.get('story')} stepId={fields.get('cue')} />
        ) : (
          <EmbedBuilder key={link} link={link} />
        )}
      </main>
    </PageShell>
  );
}
