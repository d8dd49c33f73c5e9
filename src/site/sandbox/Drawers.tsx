import { createContext, type ReactNode, useContext, useState } from 'react';
import { ALGORITHM_TEXTS, DIALOG_TEXTS, EXPLANATION_TEXTS, LISTING_TEXTS, SEQUENCE_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';
import { useFocusableScroll } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { DrawerBox, useTools } from './tools';

function Loading({ children }: { readonly children: ReactNode }) {
  const { loading } = useTexts().app.missing;
  return children ?? <p className="loading__word quiet">{loading}</p>;
}

const DiagramPane = lazyComponent<{ readonly onExport: () => void }>(
  async (language) =>
    (await Promise.all([import('../../tools/sequence/SequencePane'), SEQUENCE_TEXTS.load(language)]))[0].SequencePane,
  Loading,
);

const ExportDialog = lazyComponent<{ readonly onClose: () => void }>(
  async () => (await import('../../tools/sequence/SequenceExportDialog')).SequenceExportDialog,
  () => null,
);

const ExportContext = createContext<(isOpen: boolean) => void>(() => undefined);

/** Holds the diagram's export dialog, which has to stay open when a change of layout moves the diagram. */
export function DiagramExport({ children }: { readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <ExportContext.Provider value={setOpen}>
      {children}
      {isOpen && <ExportDialog onClose={() => setOpen(false)} />}
    </ExportContext.Provider>
  );
}

export function Diagram() {
  const setOpen = useContext(ExportContext);
  return <DiagramPane onExport={() => setOpen(true)} />;
}

const Algorithm = lazyComponent<object>(async (language) => {
  const texts = [ALGORITHM_TEXTS, LISTING_TEXTS, DIALOG_TEXTS, EXPLANATION_TEXTS].map((bundle) =>
    bundle.load(language),
  );
  return (await Promise.all([import('../../tools/algorithm/AlgorithmPane'), ...texts]))[0].AlgorithmPane;
});

/** The tools beside the stage. The timeline isn't one, because it opens in the footer. */
const SIDE_TOOLS = { algorithm: Algorithm, diagram: Diagram };

type SideTool = keyof typeof SIDE_TOOLS;

/** The open tools beside the stage, or below it on phones, which show the diagram elsewhere. */
export function useSideTools(): SideTool[] {
  const { open } = useTools();
  const isNarrow = usePageLayout().form === 'narrow';
  const all = Object.keys(SIDE_TOOLS) as SideTool[];
  return all.filter((tool) => open.includes(tool) && !(isNarrow && tool === 'diagram'));
}

export function Drawers() {
  const tools = useSideTools();
  const scroll = useFocusableScroll<HTMLElement>();
  const { label } = useTexts().app.tools;
  return (
    <section className="drawers" aria-label={tools.length > 0 ? label : undefined} {...scroll}>
      {tools.map((tool) => {
        const Content = SIDE_TOOLS[tool];
        return (
          <DrawerBox key={tool} tool={tool}>
            <Content />
          </DrawerBox>
        );
      })}
    </section>
  );
}
