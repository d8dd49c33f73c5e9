import { useState } from 'react';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { useFocusableScroll } from '../../ui';
import { CopyText } from '../../views/CopyLink';
import { SYNTAX_PAGE } from './syntax-page';

export function SyntaxReference() {
  const { grammar } = useTexts(EDITOR_TEXTS);
  const [isRefused, setRefused] = useState(false);
  return (
    <div className="story-editor__grammar" {...useFocusableScroll<HTMLDivElement>(grammar.title)}>
      <CopyText
        text={grammar.copy}
        copied={grammar.copied}
        content={() => SYNTAX_PAGE}
        onRefused={() => setRefused(true)}
      />
      {isRefused && (
        <textarea className="input address" aria-label={grammar.copy} lang="en" readOnly rows={4} value={SYNTAX_PAGE} />
      )}
      <ol>
        {grammar.rules.map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ol>
      <GrammarLines lines={grammar.lines} />
      <p className="quiet">{grammar.note}</p>
      <h2>{grammar.suffixesTitle}</h2>
      <GrammarLines lines={grammar.suffixes} />
      <h2>{grammar.moreTitle}</h2>
      <GrammarLines lines={grammar.more} />
    </div>
  );
}

function GrammarLines({ lines }: { readonly lines: readonly (readonly string[])[] }) {
  return (
    <dl className="definitions">
      {lines.map(([line, meaning]) => (
        <div key={line}>
          <dt>
            <code translate="no">{line}</code>
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
