import { DOWNLOAD_TEXTS, SHARE_TEXTS, useTexts } from '../../i18n';
import { markdownImageOf } from '../../tools/export/clipboard-formats';
import { CodeToCopy } from '../../views/CodeToCopy';
import { BLOG_TOOLS } from '../share/blog-tools';
import { folderAddressOf } from '../share/folder-address';
import type { ChosenTool } from '../share/useBlogTool';
import { useTypedFolder } from '../share/useTypedFolder';

interface MarkdownStepsProps {
  readonly file: string;
  readonly altText: string;
  readonly tool: ChosenTool;
}

/** Where a downloaded image goes in the author's blog, and the line that shows it. */
export function MarkdownSteps({ file, altText, tool: { kind, field } }: MarkdownStepsProps) {
  const texts = useTexts(DOWNLOAD_TEXTS);
  const { page } = useTexts(SHARE_TEXTS);
  const [typed] = useTypedFolder();
  const images = kind === 'React' ? undefined : BLOG_TOOLS[kind].images;
  const url = images?.url(file, folderAddressOf(typed) ?? '/') ?? file;
  return (
    <>
      {field}
      <h3>{texts.markdown(images?.folder ?? null)}</h3>
      <CodeToCopy key={file} text={markdownImageOf(url, altText)} autoFocus />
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
