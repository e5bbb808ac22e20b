/** Lists the reasons why a key of a plan is idle, meaning that it changes no answer. */
import { type Template, tr } from '../../base/messages/message';

/** A key that has no effect if it is set. It is reported only if the plan sets it. */
export interface IdleKey {
  /** The keys and list indexes that lead to the key. */
  readonly path: readonly (string | number)[];
  readonly reason: Template;
  /** The other key that the reason mentions. */
  readonly other?: string;
  /** A sibling key whose presence makes this key effective. */
  readonly unless?: string;
}

/** The message for each reason why a key is idle. */
export const reasons = {
  without: tr('{key} changes no answer without {other}.'),
  outranked: tr('{key} changes no answer: it is overridden by {other}.'),
  secondSize: tr(
    '{key} is ignored, because {other} gives the amount of data too. Keep the one that you measured.',
  ),
  onlyDesign: tr('{key} changes no answer about this cluster: only the design of a new one reads it.'),
  notSized: tr('{key} changes no answer: only the cores and memory of this component are counted.'),
  onlyStores: tr('{key} changes no answer: it is used only for TiKV and TiFlash.'),
  notPinned: tr(
    '{key} changes no answer: no process whose CPU is counted has a `numa_node` on these machines.',
  ),
  noTiflash: tr('{key} changes no answer: the cluster has no TiFlash.'),
  role: tr('{key} changes no answer: the topology has no {name}.'),
  s3: tr('{key} changes no answer: the plan file has no `backups`, and no TiFlash keeps its data in S3.'),
  traffic: tr('{key} changes no answer: no store has a label for its zone.'),
  compute: tr('{key} changes no answer: there are no TiFlash Compute Nodes.'),
  survive: tr(
    'No store has a label {level}, so the answers are for the loss of one machine. Add the label, or name another level.',
  ),
  level: tr('{key} changes no answer: no store has a label {name}.'),
  noServer: tr('{key} changes no answer: no TiDB server is known to be in the zone {level}.'),
  noQps: tr('{key} changes no answer: the plan file gives no queries (workload.qps).'),
  noCpu: tr('{key} changes no answer without tidbCpu or tikvCpu, which were measured with it.'),
};
