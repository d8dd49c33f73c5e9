import { DOWNLOAD_TEXTS, SHARE_TEXTS, useTexts } from '../../i18n';
import { CodeToCopy } from '../../views/CodeToCopy';
import { BLOG_TOOLS } from '../share/blog-tools';
import type { ChosenTool } from '../share/useBlogTool';
import { markdownImageOf } from './markdown-image';

interface MarkdownStepsProps {
  readonly file: string;
  readonly altText: string;
  readonly tool: ChosenTool;
}

/** Where a downloaded image goes in the author's blog, and the line that shows it. */
export function MarkdownSteps({ file, altText, tool: { kind, field } }: MarkdownStepsProps) {
  const texts = useTexts(DOWNLOAD_TEXTS);
  const { page } = useTexts(SHARE_TEXTS);
  const images = kind === 'React' ? undefined : BLOG_TOOLS[kind].images;
  const url = images?.url(file) ?? file;
  const isMdx = kind === 'React' || BLOG_TOOLS[kind].syntax === 'mdx';
  return (
    <>
      {field}
      <h3>{texts.markdown(images?.folder ?? null)}</h3>
      <CodeToCopy key={file} text={markdownImageOf(url, altText, isMdx)} autoFocus />
      {images?.needsSitePath && <p className="share__hint">{texts.sitePath}</p>}
      {images?.setting && (
        <>
          <h3>{page.configure(images.setting.file)}</h3>
          <p translate="no" className="share__setting">
            <code>{images.setting.line}</code>
          </p>
        </>
      )}
    </>
  );
}
