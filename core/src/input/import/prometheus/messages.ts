/**
 * Holds the texts of an import from Prometheus: first the notes on where a measured value comes from, then the errors
 * and warnings.
 */

import { tr } from '../../../base/messages/message';

export const messages = {
  source: tr('Prometheus, {date}: {what}'),
  atPeak: tr('at the peak of the QPS, {time}'),
  cpuAtPeak: tr('{used} cores in use, of {cores} today; {peak}'),
  busiest: tr('{instance} used {use} of its cores at {time}'),
  dailyMaximum: tr('the most that one process has used in the last day'),
  metric: tr('from {metric}'),
  otherFiles: tr('capacity − available − used of {metric}'),
  smallestMachine: tr('the smallest of the machines ({count})'),
  noData: tr(
    'Prometheus has no current metrics of TiDB or TiKV. Check that it monitors this cluster and that its targets are up.',
  ),
  severalClusters: tr('Prometheus monitors several clusters: {names}. Choose one with --cluster.'),
  noSuchCluster: tr('Prometheus has no cluster {name}. It has {names}.'),
  noClusterNames: tr('The metrics in this Prometheus name no cluster. Leave out --cluster.'),
  otherCluster: tr(
    'Prometheus and PD belong to different clusters: they have no store in common. Prometheus has {address}, for example.',
  ),
  noMetric: tr('Prometheus has no data for {metric}, so {key} was not measured.'),
  idle: tr('The cluster ran less than one query a second since {since}, so workload.qps was not measured.'),
  idleButOnce: tr(
    'Apart from {load} for {duration} on {date}, the cluster was idle since {since}. So workload.qps was not measured.',
  ),
  qps: tr('{qps} QPS'),
  cpuUse: tr('{use} of {name}’s CPU'),
  leftOut: tr('Left out: {load} for {duration} on {date}. The plan file has the next peak, {next}.'),
  ownPeak: tr(
    '{name}’s CPU peaks at {use} with {qps} QPS, but is at {other} at the peak of the QPS. Sizing assumes that all of it grows with the QPS, which a batch job may not.',
  ),
  rises: tr(
    'The weekly peak rose from {first} to {last} QPS since {since}. To plan for such a rise, set workload.qpsGrowth to `{growth}`.',
  ),
  gaps: tr(
    'Prometheus has no data on queries for {duration} in all, first at {time}. The real peak may be higher.',
  ),
  shortPeak: tr('The history of queries covers only {duration}. The peak of a whole week may be higher.'),
  machinesDiffer: tr('The machines differ in {key}: from {least} to {most}. The plan file has the smallest.'),
  sharedMachines: tr(
    'Some machines have several stores, and the metrics do not show whether they share a disk. So {key} was not measured.',
  ),
  unevenFiles: tr(
    'Other files take {most} on the disk of {instance}, but the plan file has only their mean, {mean}.<cli> `regionwise why --pd URL` shows each disk.</cli>',
  ),
  partial: tr(
    'Prometheus answered with only a part of its data ({reason}). The measured values may be too low. Import again when all its sources are up.',
  ),
  partialValue: tr('The replies were partial, so this value may be too low.'),
  duplicateSeries: tr(
    'Prometheus has several series of one instance, which differ in {labels}. Each instance is counted once.',
  ),
  down: tr('Prometheus cannot reach {instances} now. The shares of the CPU count their cores too.'),
  fewerNodes: tr(
    '{before} {name} ran at the peak, but Prometheus knows only {count} now. If the others are down and not removed, {key} is too high.',
  ),
  guessedPort: tr(
    'Prometheus knows only the status port of the TiDB server {instance}. Check its port {port} in the topology.',
  ),
};
