/** Finds the way back to the saved scenario that a page shows, so that the next edit doesn't start a copy of it. */
import { withoutNoteLines } from '../../engine/share/note-lines';
import { historyState } from '../../store/address/url-writer';
import { savedScenarioAddress } from '../../store/route';
import { idOfKey, latestText, type SavedText, savedTextAt, savedTexts } from './saved-texts';

/**
 * The editor names its scenario in the history entry of a page that it opens. On any other page, the text has to be
 * exactly a saved scenario's, or exactly what readers get of a single one.
 */
function ownScenarioOf(text: string): SavedText | undefined {
  const named = savedTextAt(String(historyState().fromScenario));
  if (named !== null) return named;
  const all = savedTexts();
  const same = [latestText(), ...all].find((one) => one?.text === text);
  if (same) return same;
  const withNotes = all.filter((one) => withoutNoteLines(one.text) === text);
  return withNotes.length === 1 ? withNotes[0] : undefined;
}

/** The URL hash that edits the saved scenario behind this text. Undefined if the text is somebody else's. */
export function ownScenarioAddress(text: string, stepId: string | null = null): string | undefined {
  const own = ownScenarioOf(text);
  return own && savedScenarioAddress(idOfKey(own.key), stepId);
}
