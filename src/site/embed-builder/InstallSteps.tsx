import type { ReactNode } from 'react';
import { EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { BLOG_TOOLS, type BlogToolName } from './blog-tools';
import { CopyButton } from './CopyButton';
import type { FigureCodeKind } from './figure-code';

interface InstallStepsProps {
  readonly kind: FigureCodeKind;
  /** The URL that the author entered for the folder of `figure.js`, or null if there's no valid one. */
  readonly base: string | null;
  /** Null while the scenario has a mistake. */
  readonly code: string | null;
}

export function InstallSteps({ kind, base, code }: InstallStepsProps) {
  const { figure: texts, copy } = useTexts(EMBED_BUILDER_TEXTS);
  const setting = kind === 'React' ? undefined : BLOG_TOOLS[kind].setting;
  const hints: Partial<Record<FigureCodeKind, string>> = texts.toolHints;
  return (
    <>
      {kind === 'React' ? (
        <Step number={1} title={texts.install}>
          <p>{texts.reactHint}</p>
        </Step>
      ) : (
        <FileStep name={kind} base={base} />
      )}
      {setting && (
        <Step number={2} title={texts.configure(setting.file)}>
          <p className="builder__hint">{hints[kind]}</p>
          <Code className="builder__text">{setting.line}</Code>
        </Step>
      )}
      <Step number={setting ? 3 : 2} title={texts.paste}>
        {!setting && hints[kind] && <p className="builder__hint">{hints[kind]}</p>}
        {code === null ? (
          <p className="builder__warning">{texts.fixFirst}</p>
        ) : (
          <>
            <Code className="builder__figure-code">{code}</Code>
            <CopyButton text={code} label={copy} />
          </>
        )}
      </Step>
    </>
  );
}

function FileStep({ name, base }: { readonly name: BlogToolName; readonly base: string | null }) {
  const { figure: texts } = useTexts(EMBED_BUILDER_TEXTS);
  const { folder, base: usualBase } = BLOG_TOOLS[name];
  const uploadedTo = usualBase === '' ? base : null;
  return (
    <Step number={1} title={folder ? texts.saveIn(folder) : uploadedTo ? texts.uploadTo(uploadedTo) : texts.upload}>
      {folder && (
        <p className="builder__hint">
          {texts.folderHint} {usualBase && texts.baseHint(base ?? usualBase)}
        </p>
      )}
      <a className="button" href="figure.js" download>
        {texts.download}
      </a>
    </Step>
  );
}

function Step({ number, title, children }: { readonly number: number; readonly title: string; children: ReactNode }) {
  return (
    <>
      <h2>
        {number}. {title}
      </h2>
      {children}
    </>
  );
}

function Code({ className, children }: { readonly className: string; readonly children: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
    <pre translate="no" className={className} tabIndex={0}>
      {children}
    </pre>
  );
}
