/** What has been measured so far, for one cluster of a Prometheus. */

import { type Arguments, type Message, message, type Template } from '../../../base/messages/message';
import type { Measurement } from '../inventory';
import { messages } from './messages';
import { selector } from './query';

export const daySeconds = 86_400;

export class Survey {
  readonly measured: Measurement[] = [];
  readonly warnings: Message[] = [];
  /** Labels that only tell who scraped a series. The usual ones count also where only the history has them. */
  readonly replicaLabels = new Set(['prometheus_replica', 'prometheus', 'replica', 'receive_replica']);

  /** `start` and `now` are seconds since 1970, by the clock of Prometheus. */
  constructor(
    private readonly cluster: Readonly<Record<string, string>>,
    readonly start: number,
    readonly now: number,
  ) {}

  /** The selector of a metric of this cluster. */
  select(metric: string, labels: Readonly<Record<string, string>> = {}): string {
    return selector(metric, { ...this.cluster, ...labels });
  }

  /** An expression without the copies of its series. It belongs inside each sum, count and mean. */
  once(expression: string): string {
    return `max without (${[...this.replicaLabels].join(', ')}) (${expression})`;
  }

  add(key: string, value: string, what: Template, args: Arguments = {}): void {
    const source = message(messages.source, { date: dateOf(this.now), what: message(what, args) });
    this.measured.push({ key, value, source });
  }

  warn(template: Template, args: Arguments = {}): void {
    this.warnings.push(message(template, args));
  }
}

/** `2027-06-30`, in UTC. */
export function dateOf(seconds: number): string {
  return timeOf(seconds).slice(0, 10);
}

/** `2027-06-30 14:05 UTC`. */
export function timeOf(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
