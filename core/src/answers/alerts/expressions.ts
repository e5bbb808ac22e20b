/**
 * Writes the PromQL of the alerts. TiUP and TiDB Operator name their jobs differently, so a component is known only by its
 * metrics. TiFlash exports TiKV's metrics with the prefix `tiflash_proxy_`, and so never counts as a TiKV.
 */

import { coresMetric, type ScrapedRole } from '../../input/import/prometheus/machines';
import type { CpuLimit } from './limits';
import { type Matcher, printMatchers } from './matchers';

/** The quantities of one cluster, each as an expression with a single value. */
export class Expressions {
  /** The labels that identify a process. Grouping by them also merges the series of several Prometheus replicas. */
  private readonly identity: string;

  constructor(
    private readonly matchers: readonly Matcher[],
    isKubernetes: boolean,
  ) {
    this.identity = isKubernetes ? 'kubernetes_namespace, instance' : 'instance';
  }

  /** Returns the share of TiKV's disks that is not available. PD goes by that space, so other files count too. */
  fill(): string {
    return `1 - sum(${this.highest(this.size('available'))})\n/ sum(${this.highest(this.size('capacity'))})`;
  }

  /**
   * Returns the fill after some days. The trend is the median of the last week's changes over 24 hours, because a fitted
   * line would take a bulk load, a compaction or a new store for growth. It has no value without five days of history.
   */
  fillAfter(days: number): string {
    const [capacity, available] = [this.size('capacity'), this.size('available')];
    const taken = (offset: string) =>
      `sum(${this.each(capacity + offset)} - ${this.each(available + offset)})`;
    return [
      `(${this.fill()}`,
      `+ ${days} * quantile_over_time(0.5, (`,
      `  ${taken('')}`,
      `  - ${taken(' offset 1d')}`,
      `)[6d:1h]) / sum(${this.highest(capacity)})`,
      `and count(count_over_time(${capacity}[1d] offset 5d)))`,
    ].join('\n');
  }

  /** Returns the share of its cores that a component uses. */
  cpu(role: ScrapedRole, { sharers, requestedCores }: CpuLimit): string {
    const cores = this.highest(this.select(coresMetric[role]));
    const busy = this.each(`rate(${this.select('process_cpu_seconds_total')}[5m])`);
    const reported = sharers === 1 ? `sum(${cores})` : `(sum(${cores}) / ${sharers})`;
    const total = requestedCores === undefined ? reported : `(count(${cores}) * ${requestedCores})`;
    return `sum(${busy}\n  and ${cores})\n/ ${total}`;
  }

  /** Returns the number of TiKV stores. It is 0 if nothing matches, so that a wrong selector does not go unnoticed. */
  stores(): string {
    return `(count(${this.highest(this.size('capacity'))}) or vector(0))`;
  }

  /** Takes each process's highest value of the last hour, so that neither a restart nor a compaction moves a sum. */
  private highest(series: string): string {
    return this.each(`max_over_time(${series}[1h])`);
  }

  private each(series: string): string {
    return `max by (${this.identity}) (${series})`;
  }

  private size(type: 'available' | 'capacity'): string {
    return this.select('tikv_store_size_bytes', { label: 'type', operator: '=', value: type });
  }

  private select(metric: string, ...own: Matcher[]): string {
    const matchers = [...this.matchers, ...own];
    return matchers.length === 0 ? metric : `${metric}{${printMatchers(matchers)}}`;
  }
}
