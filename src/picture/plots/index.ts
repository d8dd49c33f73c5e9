export { cumulativePlotLayout } from './cumulative-plot';
export { nearestPlotPointIndex } from './curve-labels';
export { dotJitter, dotPlotLayout, sharedValueAxis } from './dot-plot';
export { linearAxis, logarithmicAxis, tickLabelRows } from './plot-axis';
export { trendPlotLayout } from './trend-plot';
