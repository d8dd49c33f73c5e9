import { USER_PROTOCOL_TEXTS, useTexts } from '../../i18n';

/** The reference for writing a protocol, which is shown below the code. */
export function UserProtocolApiReference() {
  const { manual, parts, given, calls, tools, judged, facts } = useTexts(USER_PROTOCOL_TEXTS);
  return (
    <details className="write__more">
      <summary>{manual}</summary>
      <Names title={parts} names={given} />
      <Names title={calls} names={tools} />
      <Names title={judged} names={facts} />
    </details>
  );
}

function Names({ title, names }: { readonly title: string; readonly names: Readonly<Record<string, string>> }) {
  return (
    <>
      <h2>{title}</h2>
      <dl className="write__given definitions">
        {Object.entries(names).map(([name, meaning]) => (
          <div key={name}>
            <dt>
              <code translate="no">{name}</code>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
