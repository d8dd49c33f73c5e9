import { describe, expect, it } from 'vitest';
import { EXPERIMENTS, type Experiment, experimentSeriesOf } from '../../lab';
import { CUSTOM_EXPERIMENT, experimentPreset, labAddress, parseExperimentAddress } from './lab-address';

const FIGURE_16 = experimentPreset('figure-16') as Experiment;

describe('the address of an experiment', () => {
  it('is short with default settings', () => {
    for (const one of [...EXPERIMENTS, CUSTOM_EXPERIMENT]) {
      expect(labAddress(one)).toBe(`#lab=${one.id}`);
      expect(parseExperimentAddress(labAddress(one), one)).toEqual({ ok: true, value: one });
    }
  });

  it('is the same after a setting is changed back to its default', () => {
    expect(labAddress({ ...FIGURE_16, settings: { ...FIGURE_16.settings, loss: 0 } })).toBe('#lab=figure-16');
  });

  it('contains all changes and restores them', () => {
    const changed: Experiment[] = [
      { ...FIGURE_16, trials: 30, seed: 9, settings: { ...FIGURE_16.settings, servers: 7, latency: 2.5 } },
      {
        ...CUSTOM_EXPERIMENT,
        base: 'quiet',
        measure: 'leaderChanges',
        sweep: { parameter: 'loss', values: [1, 2.5, 30] },
      },
      {
        ...CUSTOM_EXPERIMENT,
        base: 'reads',
        measure: 'staleness',
        sweep: { parameter: 'reads', values: [0, 3] },
        trials: 5,
      },
    ];
    for (const one of changed) {
      expect(parseExperimentAddress(labAddress(one), experimentPreset(one.id) as Experiment)).toEqual({
        ok: true,
        value: one,
      });
    }
    expect(labAddress(changed[0])).toBe('#lab=figure-16&servers=7&latency=2.5&trials=30&seed=9');
  });

  it('can add ranges to Figure 16', () => {
    const read = parseExperimentAddress('#lab=figure-16&ranges=100-130,150-160', FIGURE_16);
    expect(read.ok && experimentSeriesOf(read.value).slice(-2)).toMatchObject([
      { variant: { id: '100-130' }, settings: { electionMin: 100, electionMax: 130 } },
      { variant: { id: '150-160' } },
    ]);
    expect(read.ok && labAddress(read.value)).toBe('#lab=figure-16&ranges=100-130,150-160');
  });

  it('is rejected when invalid, and parsing never throws', () => {
    const bad = [
      'servers=12',
      'servers=',
      'servers=x',
      'trials=0',
      'trials=1e9',
      'seed=-1',
      'nothing=3',
      'ranges=150-150',
      'ranges=200-100',
      'ranges=a',
      'base=nowhere',
      'sweep=loss:1',
      'measure=recovery',
      `seed=${'9'.repeat(5000)}`,
      '%E0%A4%A=1',
    ];
    for (const fields of bad)
      expect(parseExperimentAddress(`#lab=figure-16&${fields}`, FIGURE_16).ok, fields).toBe(false);
    for (const fields of ['base=nowhere', 'measure=nothing', 'sweep=loss', 'sweep=loss:1,x', 'sweep=loss:61']) {
      expect(parseExperimentAddress(`#lab=own&${fields}`, CUSTOM_EXPERIMENT).ok, fields).toBe(false);
    }
  });
});
