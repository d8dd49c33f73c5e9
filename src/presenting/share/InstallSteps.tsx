import type { ReactNode } from 'react';
import { SHARE_TEXTS, useTexts } from '../../i18n';
import { CodeToCopy } from '../../views/CodeToCopy';
import { BLOG_TOOLS, type BlogToolName } from './blog-tools';
import type { FigureCodeKind } from './figure-code';

interface InstallStepsProps {
  readonly kind: FigureCodeKind;
  /** The URL that the author entered for the folder of `figure.js`, or null if there's no valid one. */
  readonly base: string | null;
  readonly code: string;
  /** The kinds of line in the code that an older `figure.js` can't read. */
  readonly newerLines: readonly string[];
}

export function InstallSteps({ kind, base, code, newerLines }: InstallStepsProps) {
  const { page: texts } = useTexts(SHARE_TEXTS);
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
      {newerLines.length > 0 ? (
        <p className="share__hint">{texts.needsNewer(newerLines, kind === 'React')}</p>
      ) : (
        kind !== 'React' && <p className="share__hint">{texts.useThisFile}</p>
      )}
      {setting && (
        <Step number={2} title={texts.configure(setting.file)}>
          <p className="share__hint">{hints[kind]}</p>
          <p translate="no" className="share__setting">
            <code>{setting.line}</code>
          </p>
        </Step>
      )}
      <Step number={setting ? 3 : 2} title={texts.paste}>
        {!setting && hints[kind] && <p className="share__hint">{hints[kind]}</p>}
        <CodeToCopy text={code} />
      </Step>
    </>
  );
}

function FileStep({ name, base }: { readonly name: BlogToolName; readonly base: string | null }) {
  const { page: texts } = useTexts(SHARE_TEXTS);
  const { folder, base: usualBase } = BLOG_TOOLS[name];
  const uploadedTo = usualBase === '' ? base : null;
  return (
    <Step number={1} title={folder ? texts.saveIn(folder) : uploadedTo ? texts.uploadTo(uploadedTo) : texts.upload}>
      {folder && (
        <p className="share__hint">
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
      <h3>
        {number}. {title}
      </h3>
      {children}
    </>
  );
}
