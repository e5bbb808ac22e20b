/** Defines the JSON of the `alerts` command. */

import type { Words } from '../../../base/messages/rendered';
import type { Warned } from '../results';

export type AlertName =
  | 'RegionwiseDiskLimit'
  | 'RegionwiseDiskLimitSoon'
  | 'RegionwiseTiDBCpuLimit'
  | 'RegionwiseTiKVCpuLimit'
  | 'RegionwisePlanOutdated';

/** `outcome` says whether the limits are known. It does not say whether the cluster is within them. */
export interface AlertsResult extends Warned {
  readonly schema: 'regionwise/alerts/1';
  readonly cluster: string;
  readonly path: string;
  readonly rules: readonly AlertRule[];
  /** The label matchers of every metric, if there are any. */
  readonly selector?: string;
  /** The cluster's namespace on Kubernetes, if the files tell it. */
  readonly namespace?: string;
  /** The labels that every alert carries, beside its severity. */
  readonly labels: Readonly<Record<string, string>>;
  /** The alerts that get no rule, because their limit is unknown. `warnings` names them too. */
  readonly omitted: readonly { readonly alert: AlertName; readonly reason: Words }[];
  readonly assumptions: readonly Words[];
}

/** One alerting rule of Prometheus. Its texts are plain, and no templates. */
export interface AlertRule {
  readonly alert: AlertName;
  /** The condition in PromQL, and how long it must hold, such as `30m`. */
  readonly expr: string;
  readonly for: string;
  readonly severity: 'critical' | 'warning';
  /** What has happened, in one line. */
  readonly summary: Words;
  /** What is at risk, and which commands to run. */
  readonly description: Words;
  /** A share of all disks or cores of a component, or a number of stores. */
  readonly limit: number;
}
