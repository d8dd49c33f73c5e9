/** Finds the way back to the saved scenario that's being presented, so that the next edit doesn't start a copy of it. */
import { withoutNoteLines } from '../../engine/share/note-lines';
import { addressOfOpenedScenario } from '../../store/address/opened-scenario';
import { savedScenarioAddress } from '../../store/route';
import { idOfKey, latestText, type SavedText, savedTexts } from './saved-texts';

/** The text has to be exactly a saved scenario's, or exactly what readers get of a single one. */
function scenarioWith(text: string): SavedText | undefined {
  const all = savedTexts();
  const same = [latestText(), ...all].find((one) => one?.text === text);
  if (same) return same;
  const withNotes = all.filter((one) => withoutNoteLines(one.text) === text);
  return withNotes.length === 1 ? withNotes[0] : undefined;
}

/** The URL hash that edits the saved scenario behind this text. Undefined if the text is somebody else's. */
export function ownScenarioAddress(text: string): string | undefined {
  const own = scenarioWith(text);
  return addressOfOpenedScenario() ?? (own && savedScenarioAddress(idOfKey(own.key)));
}
