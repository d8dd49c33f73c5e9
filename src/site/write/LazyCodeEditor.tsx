import type { CodeEditorProps } from '../../activities/code-editor/CodeEditor';
import { lazyComponent } from '../../store/loading/lazy-component';

export const LazyCodeEditor = lazyComponent<CodeEditorProps>(
  async () => (await import('../../activities/code-editor/CodeEditor')).CodeEditor,
  ({ source, children }) => <div className="write__editor">{children ?? <pre translate="no">{source}</pre>}</div>,
);
