import { groups, range } from 'd3';
import { ETCD_TIMING, LATENCY_SHAPES, latencyAcross, MILLISECOND, meanOf, SECOND } from '../../engine/sim';
import { ableLeaderOf } from '../../engine/trace/reach';
import { hasAvailability, outageAt } from '../../engine/trace/service-record';
import { DIALOG_TEXTS, formatDuration, useTexts } from '../../i18n';
import { formatMillisecondRange, formatPercent } from '../../i18n/format-numbers';
import { protocolSupportsAction, useAppState, useAppStore, useFrameSelector } from '../../store';
import { changeSettings, changeTiming } from '../../store/setting-moves';
import { Button, SelectField } from '../../ui';
import { showOutage } from '../../views/show-outage';
import { Fold } from './Fold';
import { NetworkLinkMatrix } from './NetworkLinkMatrix';
import { NumberSetting, RangeSetting } from './NumberSetting';
import { MILLISECONDS_INPUT_RANGE, PERCENT_INPUT_RANGE } from './number-input';
import { OutageOutcomes } from './OutageOutcomes';
import { RoundTrips } from './RoundTrips';
import { Slider } from './Slider';
import { spanOf, useChosenLinks } from './useChosenLinks';
import { type Settings, useSettings } from './useSettings';

/** The latency, timeout, and heartbeat sliders share one scale, so that any value can be dragged past another. */
const TIMES = [
  3, 6, 15, 30, 50, 75, 100, 125, 150, 160, 175, 200, 225, 250, 300, 400, 600, 900, 1000, 1500, 2000, 3000,
].map((milliseconds) => milliseconds * MILLISECOND);
/** The message loss rates, in parts per million. */
const LOSSES = [...range(0, 50, 5), ...range(50, 101, 10)].map((percent) => percent * 10_000);
/** Requests per second. A client waits for each reply, so higher values make little difference. */
const LOADS = [0, 1, 2, 3, 5, 7, 10, 20];
/** A request takes four hops: client to leader, leader to followers, and both replies. */
const FLIGHTS_PER_REQUEST = 4;

/** A scenario can give some servers their own timeouts. */
const timeoutOf = ({ timing, electionTimeouts }: Settings, id: number) =>
  electionTimeouts?.[id] ?? { min: timing.electionMin, max: timing.electionMax };

function latencyAround(mean: number) {
  const third = Math.round(mean / 3 / MILLISECOND) * MILLISECOND;
  return { min: mean - third, max: mean + third };
}

/** Converts the slider's values into timeouts, making sure that the longest is above the shortest. */
const timeoutsOf = ([min, max]: readonly number[]) => ({
  electionMin: min,
  electionMax: max > min ? max : min + MILLISECOND,
});

/** Sliders for timeouts, message loss, latency, and client load. They change the cluster or the selected outage's replays. */
export function TimingPanel() {
  const store = useAppStore();
  const { app: texts, outages } = useTexts(DIALOG_TEXTS);
  const { labels } = useTexts().stage.moves;
  const words = texts.sliders;
  const settings = useSettings();
  const { timing, interval } = settings;
  const ids = range(1, settings.count + 1);
  const [latency, timeouts] = [latencyAcross(settings), spanOf(ids.map((id) => timeoutOf(settings, id)))];
  const byTimeout = groups(ids, (id) =>
    formatMillisecondRange(timeoutOf(settings, id).min, timeoutOf(settings, id).max),
  );
  const isOneRange = byTimeout.length === 1 && timeouts.min < timeouts.max;
  const mode = useFrameSelector(({ options }) => options.mode ?? '');
  const leader = useFrameSelector((frame) => ableLeaderOf(frame)?.id);
  const trace = useAppState(({ session }) => session.trace);
  const failure = useFrameSelector(({ time }) => hasAvailability(trace) && outageAt(trace, time)?.failure);
  const isExploring = useAppState(({ view }) => view.whatIf !== null);
  const { field, quality, leastLoss, isWithinSites, change } = useChosenLinks(settings);
  const { network } = texts;
  const hasOptions = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'setElectionMin'));
  const hasTimers = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'setTiming'));
  const sendsOnce = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'retryRequest'));
  const setTimeouts = (values: readonly number[]) => changeTiming(store, timeoutsOf(values));
  const imitateEtcd = () => changeTiming(store, ETCD_TIMING, { preVote: true, checkQuorum: true });
  const mean = meanOf(latency);
  const chosenMean = meanOf(quality.latency);
  const latencyOf = (value: number) => (value === chosenMean ? quality.latency : latencyAround(value));
  const inVain = interval ? texts.clients.inVain[mode] : undefined;
  const isNarrow = hasTimers && timeouts.max - timeouts.min <= 2 * mean && mean < timeouts.min / 2;
  return (
    <div className="sliders">
      {isExploring && <OutageOutcomes />}
      {hasTimers && (
        <>
          <Slider
            label={texts.timing.range}
            names={[texts.timing.electionMin, texts.timing.electionMax]}
            isLive={isExploring}
            stops={TIMES}
            values={[timeouts.min, timeouts.max]}
            format={(values) => formatMillisecondRange(values[0], timeoutsOf(values).electionMax)}
            onCommit={setTimeouts}
          />
          {isExploring && <p className="quiet">{isOneRange ? words.whyRandom : outages.ownTimeouts(byTimeout)}</p>}
          <Slider
            label={texts.timing.heartbeat}
            isLive={isExploring}
            stops={TIMES}
            values={[timing.heartbeat]}
            format={([value]) => formatDuration(value)}
            onCommit={([heartbeat]) => changeTiming(store, { heartbeat })}
          />
        </>
      )}
      {interval !== undefined && (
        <Slider
          label={words.load}
          isLive={isExploring}
          stops={LOADS}
          values={[interval && SECOND / interval]}
          format={([value]) => words.requests(Number(value.toPrecision(2)))}
          onCommit={([value]) =>
            changeSettings(store, () => ({
              actions: [
                {
                  type: 'setClients',
                  interval: value && Math.round(SECOND / value),
                  ...(value > 0 && sendsOnce && { steady: true }),
                },
              ],
            }))
          }
        />
      )}
      {settings.sites && <RoundTrips network={settings} />}
      <SelectField {...field} />
      <Slider
        label={words.loss}
        isLive={isExploring}
        stops={LOSSES}
        values={[quality.loss]}
        format={([value]) =>
          (value === quality.loss && leastLoss < value ? `${formatPercent(leastLoss)}–` : '') + formatPercent(value)
        }
        onCommit={([loss]) => change({ loss })}
      />
      <Slider
        label={isWithinSites ? words.latencyWithinSite : words.latency}
        isLive={isExploring}
        stops={TIMES}
        values={[chosenMean]}
        format={([value]) => formatMillisecondRange(latencyOf(value).min, latencyOf(value).max)}
        onCommit={([value]) => change({ latency: latencyOf(value) })}
      />
      {failure && !isExploring && (
        <p>
          <Button onClick={() => showOutage(store)}>{outages.explore}</Button>
        </p>
      )}
      {hasTimers && hasOptions && (
        <p className="wrap">
          <Button onClick={imitateEtcd}>{words.etcd}</Button>
          <span className="quiet">{words.etcdHint}</span>
        </p>
      )}
      <Fold label={words.more}>
        <div className="field-grid">
          <RangeSetting
            labels={isWithinSites ? [network.localMin, network.localMax] : [network.latencyMin, network.latencyMax]}
            value={quality.latency}
            isSummary
            onChange={(to) => change({ latency: to })}
          />
          {(['loss', 'duplication'] as const).map((name) => (
            <NumberSetting
              key={name}
              label={network[name]}
              unit="%"
              value={quality[name]}
              isSummary
              range={PERCENT_INPUT_RANGE}
              onChange={(to) => change({ [name]: to })}
            />
          ))}
          {hasTimers && (
            <>
              <RangeSetting
                labels={[texts.timing.electionMin, texts.timing.electionMax]}
                value={timeouts}
                isSummary
                margin={1}
                onChange={({ min, max }) => setTimeouts([min, max])}
              />
              <NumberSetting
                label={texts.timing.heartbeat}
                unit="ms"
                value={timing.heartbeat}
                range={{ ...MILLISECONDS_INPUT_RANGE, min: 1 }}
                onChange={(heartbeat) => changeTiming(store, { heartbeat })}
              />
            </>
          )}
        </div>
        <SelectField
          label={network.shape}
          value={quality.shape}
          choices={LATENCY_SHAPES.map((value) => ({ value, label: network.shapes[value] }))}
          onChange={(shape) => change({ shape })}
        />
      </Fold>
      {!isExploring && (
        <Fold label={network.links}>
          <NetworkLinkMatrix />
        </Fold>
      )}
      <a href="#lab">{words.experiments}</a>
      {/* These hints come and go as the reader types, so they're last, where they can't move a field. */}
      {interval > 0 && interval < FLIGHTS_PER_REQUEST * mean && <p className="quiet">{words.waitsForReplies}</p>}
      {isNarrow && !isExploring && leader !== undefined && (
        <p className="wrap apart">
          {words.needsElection}{' '}
          <Button onClick={() => store.act({ type: 'crash', server: leader })}>{labels.crash(leader)}</Button>
        </p>
      )}
      {inVain !== undefined && (
        <p className="warning">
          {inVain} <Button onClick={() => store.newCluster(store.frame().servers.length)}>{texts.clients.usual}</Button>
        </p>
      )}
    </div>
  );
}
