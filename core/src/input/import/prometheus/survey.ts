/** Builds the queries for one of the clusters that a Prometheus monitors, and collects its measurements and warnings. */

import { type Message, type MessageArguments, message, type Template } from '../../../base/messages/message';
import { daySeconds } from '../../../base/units/factors';
import { type MeasurementCaveat, withDoubts } from '../doubts';
import type { ImportedMeasurement } from '../inventory';
import { messages } from './messages';
import { loadStep } from './peaks';
import { type QuerySteps, selector, type TimeSample } from './query';

/**
 * The time span of one range query. With 100 stores that are scraped every 15 s, it reads 1.7 million samples, and
 * has at most 864 steps. Prometheus allows 50 million and 11,000.
 */
const partSeconds = 3 * daySeconds;

export class Survey {
  private readonly values: ImportedMeasurement[] = [];
  private readonly doubts: MeasurementCaveat[] = [];
  readonly warnings: Message[] = [];
  /**
   * Several Prometheus replicas may scrape the same instance, and these labels tell their series apart. The set is
   * prefilled with the common names, because detection would miss a label that occurs only in past data.
   */
  readonly replicaLabels = new Set(['prometheus_replica', 'prometheus', 'replica', 'receive_replica']);

  /**
   * `clusterLabels` select the cluster's metrics. `start` and `now` bound the measured period, in seconds since 1970
   * by the clock of Prometheus.
   */
  constructor(
    private readonly clusterLabels: Readonly<Record<string, string>>,
    readonly start: number,
    readonly now: number,
  ) {}

  /** Returns the selector of a metric of this cluster. */
  select(metric: string, labels: Readonly<Record<string, string>> = {}): string {
    return selector(metric, { ...this.clusterLabels, ...labels });
  }

  /** Wraps an expression to remove duplicate series. Use it inside every sum, count and mean. */
  deduplicated(expression: string): string {
    return `max without (${[...this.replicaLabels].join(', ')}) (${expression})`;
  }

  /** Returns the expression for the rates of a counter, without duplicates. */
  rates(metric: string, labels: Readonly<Record<string, string>> = {}): string {
    return this.deduplicated(`rate(${this.select(metric, labels)}[${loadStep}s])`);
  }

  /** Queries the time since `from` in parts, at each multiple of `step` seconds. Returns the samples of each instance. */
  *histories(
    query: string,
    step: number,
    from = this.start,
  ): QuerySteps<Map<string | undefined, TimeSample[]>> {
    const byInstance = new Map<string | undefined, TimeSample[]>();
    for (let start = Math.ceil(from / step) * step; start <= this.now; start += partSeconds) {
      const range = { start, end: Math.min(start + partSeconds - step, this.now), step };
      for (const { labels, samples } of yield { query, range }) {
        const history = byInstance.get(labels.instance) ?? [];
        // A cache in front of Prometheus may round the ends of a part, so that two parts overlap.
        const lastTime = history.at(-1)?.[0] ?? -Infinity;
        history.push(...samples.filter(([time]) => time > lastTime));
        byInstance.set(labels.instance, history);
      }
    }
    return byInstance;
  }

  /** Queries the history of the sum of some rates. */
  *loadHistory(rates: string, from = this.start): QuerySteps<TimeSample[]> {
    return [...(yield* this.histories(`sum(${rates})`, loadStep, from)).values()][0] ?? [];
  }

  /** The recorded values, each with its doubts. */
  get measured(): ImportedMeasurement[] {
    return withDoubts(this.values, this.doubts);
  }

  /** Records a value for the plan's `key`. `sourceTemplate` says how it was measured. */
  add(key: string, value: string, sourceTemplate: Template, args: MessageArguments = {}): void {
    const source = message(messages.source, { date: dateOf(this.now), what: message(sourceTemplate, args) });
    this.values.push({ key, value, source });
  }

  /** Warns, and puts the same words beside the values of `keys` in the plan file. Those may be recorded later. */
  doubt(keys: readonly string[], template: Template, args: MessageArguments = {}): void {
    this.warn(template, args);
    this.doubts.push({ keys, text: message(template, args) });
  }

  /** Warns of something that concerns no value in the plan file, such as a missing metric. */
  warn(template: Template, args: MessageArguments = {}): void {
    this.warnings.push(message(template, args));
  }
}

/** Formats a time as a UTC date, such as `2027-06-30`. */
export function dateOf(seconds: number): string {
  return timeOf(seconds).slice(0, 10);
}

/** Formats a time such as `2027-06-30 14:05 UTC`. */
export function timeOf(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
