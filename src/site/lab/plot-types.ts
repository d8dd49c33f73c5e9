import type { Experiment, SeriesResult } from '../../lab';

/** The props of every plot. */
export interface PlotProps {
  readonly experiment: Experiment;
  /** The series of this chart. */
  readonly results: readonly SeriesResult[];
  readonly panel: number;
  readonly width: number;
  readonly height: number;
}

export type PlotKind = 'curves' | 'trend' | 'dots';
