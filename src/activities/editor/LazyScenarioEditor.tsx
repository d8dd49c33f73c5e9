import '../code-editor/code-editor.css';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { ScenarioEditorProps } from './ScenarioEditor';

export const LazyScenarioEditor = lazyComponent<ScenarioEditorProps>(
  async () => (await import('./ScenarioEditor')).ScenarioEditor,
  ({ source, children }) => <div className="write__editor">{children ?? <pre translate="no">{source}</pre>}</div>,
);
