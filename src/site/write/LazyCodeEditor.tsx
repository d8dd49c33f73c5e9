import type { CodeEditorProps } from '../../player/code-editor/CodeEditor';
import { lazyComponent } from '../../player/loading/lazy-component';

export const LazyCodeEditor = lazyComponent<CodeEditorProps>(
  async () => (await import('../../player/code-editor/CodeEditor')).CodeEditor,
  ({ source, children }) => <div className="write__editor">{children ?? <pre translate="no">{source}</pre>}</div>,
);
