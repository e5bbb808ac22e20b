/**
 * Holds the texts of an import from Prometheus: first the notes on where a measured value comes from, then the errors
 * and warnings.
 */

import { tr } from '../../../base/messages/message';

export const messages = {
  source: tr('Prometheus, {date}: {what}'),
  peak: tr('the busiest 5 minutes since {since}, at {time}'),
  atPeak: tr('at the peak, {time}'),
  cpuAtPeak: tr('{used} cores in use at the peak, of {cores} today'),
  busiestAtPeak: tr('{instance} used {use} of its cores at the peak'),
  dailyMaximum: tr('the most that one process has used in the last day'),
  metric: tr('from {metric}'),
  otherFiles: tr('capacity − available − used of {metric}'),
  smallestMachine: tr('the smallest of the machines ({count})'),
  fitted: tr('a straight line through {metric} since {since}'),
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
  gaps: tr(
    'Prometheus has no data on queries for {duration} in all, first at {time}. The real peak may be higher.',
  ),
  shortPeak: tr('The history of queries covers only {duration}. The peak of a whole week may be higher.'),
  shortGrowth: tr(
    'The history of the data size covers only {duration}. It takes a week to fit workload.growth.',
  ),
  shrinks: tr('The data has shrunk since {since}, so workload.growth was not measured.'),
  uneven: tr(
    'The data grew unevenly since {since}, as after a bulk load or a cleanup. Check workload.growth.',
  ),
  machinesDiffer: tr('The machines differ in {key}: from {least} to {most}. The plan file has the smallest.'),
  sharedMachines: tr(
    'Some machines have several stores, and the metrics do not show whether they share a disk. So {key} was not measured.',
  ),
  unevenFiles: tr(
    'Other files take {most} on the disk of {instance}, but the plan file has only their mean, {mean}. `regionwise why --pd URL` shows each disk.',
  ),
  partial: tr(
    'Prometheus answered with only a part of its data ({reason}). The measured values may be too low. Import again when all its sources are up.',
  ),
  partialSource: tr('{source}; the replies were partial, so it may be too low'),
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
