/** Builds the queries for one of the clusters that a Prometheus monitors, and collects its measurements and warnings. */

import { type Arguments, type Message, message, type Template } from '../../../base/messages/message';
import type { Measurement } from '../inventory';
import { messages } from './messages';
import { selector } from './query';

export class Survey {
  readonly measured: Measurement[] = [];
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

  /** Records a value for the plan's `key`. `sourceTemplate` says how it was measured. */
  add(key: string, value: string, sourceTemplate: Template, args: Arguments = {}): void {
    const source = message(messages.source, { date: dateOf(this.now), what: message(sourceTemplate, args) });
    this.measured.push({ key, value, source });
  }

  warn(template: Template, args: Arguments = {}): void {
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
