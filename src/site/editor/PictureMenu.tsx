import type { StoryEditing } from '../../activities/editor/step-editing';
import { MENU_PARTS, type MenuPart } from '../../engine/scenario-text/syntax/line-spelling';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { joinMenus, MenuButton, menuItem } from '../../ui';

/** Chooses the ring or rows, and the parts of the picture to show. */
export function PictureMenu({ editing: { isChosen, choose } }: { readonly editing: StoryEditing }) {
  const words = useTexts(EDITOR_TEXTS).picture;
  const arrangement = (label: string, isRing: boolean) =>
    menuItem(label, () => isChosen('ring') === isRing || choose('ring', isRing), {
      checked: isChosen('ring') === isRing,
    });
  const items = () =>
    joinMenus(
      [arrangement(words.rows, false), arrangement(words.ring, true)],
      (Object.keys(MENU_PARTS) as MenuPart[]).map((part) =>
        menuItem(words.parts[part], () => choose(part, !isChosen(part)), { checked: isChosen(part), isToggle: true }),
      ),
    );
  return (
    <MenuButton label={words.menu} items={items}>
      {words.menu}
    </MenuButton>
  );
}
