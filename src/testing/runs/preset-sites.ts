import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { readSiteRows, rowsOfPreset } from '../../tools/panels/site-table';

const { app, stage } = loadAllTextsSync('en');

/** The options that New cluster passes on for one of its presets. */
export function presetSites(preset = '2+2+1', names: readonly string[] = stage.sites.examples) {
  const { sites = [], roundTrips } = readSiteRows(rowsOfPreset(preset, names, []), app);
  return { sites, roundTrips };
}
