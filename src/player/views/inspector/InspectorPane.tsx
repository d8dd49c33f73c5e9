import { INSPECTOR_TEXTS, useTexts } from '../../../i18n';
import { type LazyPlaceholder, lazyComponent } from '../../loading/lazy-component';

const Box: LazyPlaceholder<object> = ({ children }) => {
  const texts = useTexts();
  return (
    <section className="inspector" aria-label={texts.app.regions.inspector}>
      {children}
    </section>
  );
};

/** The full state of the selection. */
export const InspectorPane = lazyComponent<object>(async () => (await import('./Inspector')).Inspector, Box, [
  INSPECTOR_TEXTS,
]);

/** The actions for the selection, where there is no room for its full state. */
export const LazySelectionActionBar = lazyComponent<object>(
  async () => (await import('../SelectionActionBar')).SelectionActionBar,
  ({ children }) => children,
  [INSPECTOR_TEXTS],
);
