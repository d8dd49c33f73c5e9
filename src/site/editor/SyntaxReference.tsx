import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { useFocusableScroll } from '../../ui';

export function SyntaxReference() {
  const { grammar } = useTexts(EDITOR_TEXTS);
  return (
    <div className="story-editor__grammar" {...useFocusableScroll<HTMLDivElement>(grammar.title)}>
      <GrammarLines lines={grammar.lines} />
      <p className="quiet">{grammar.note}</p>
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
