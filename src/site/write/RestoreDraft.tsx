import type { RestorableDraft } from '../../activities/code-editor/useRestorableDraft';
import { USER_FUNCTION_TEXTS, useTexts } from '../../i18n';
import { Button, MenuButton, type MenuItem, onSingleClick } from '../../ui';

export function RestoreDraft({ draft: { hidden, replaced, replace } }: { readonly draft: RestorableDraft }) {
  const { drafts: texts } = useTexts(USER_FUNCTION_TEXTS);
  const { language } = useTexts();
  if (hidden !== null) return <Button onClick={onSingleClick(() => replace(hidden))}>{texts.back}</Button>;
  const items = (): MenuItem[] =>
    replaced.map(({ source, at }, i) => ({
      type: 'item',
      id: String(i),
      label: texts.replacedAt(new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'medium' })),
      onSelect: () => replace(source),
    }));
  return replaced.length === 0 ? null : (
    <MenuButton label={texts.restore} items={items}>
      {texts.restore}
    </MenuButton>
  );
}
