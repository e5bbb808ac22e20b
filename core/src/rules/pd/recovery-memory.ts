import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { clusterSizingOf, relatedPlannedData } from '../resources/sized';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

/** The memory that PD needs for the report of one peer in Online Unsafe Recovery: 500 MiB for 100,000 peers. */
const bytesPerPeer = (500 * 1024 ** 2) / 100_000;

export const recoveryMemory: Rule = {
  code: 'pd/recovery-memory',
  severity: 'information',
  title: tr('PD has too little memory to recover without a quorum'),
  judgesLoad: true,
  check: function* (cluster, context) {
    const members = context.ofRole('pd');
    const memberMemoryBytes = members.flatMap(({ resources }) => resources.memoryBytes?.value ?? []);
    const sizing = clusterSizingOf(cluster, context);
    const peersPerStore = sizing?.sheet.value('peers_per_store')?.mid;
    if (sizing === undefined || peersPerStore === undefined || memberMemoryBytes.length < members.length)
      return;
    const peers = Math.round(peersPerStore * context.tikv.length);
    const [neededBytes, smallestMemoryBytes] = [peers * bytesPerPeer, Math.min(...memberMemoryBytes)];
    if (members.length === 0 || neededBytes <= smallestMemoryBytes) return;
    yield {
      at: sectionKey(cluster, 'pd'),
      template: tr(
        'To recover after a loss of quorum, PD’s leader would hold the reports of {peers} peers: {needed}, and it has {memory}. Give PD more memory, or make Regions larger.',
      ),
      args: {
        peers,
        needed: printBytes(neededBytes, 'binary'),
        memory: printBytes(smallestMemoryBytes, 'binary'),
      },
      related: [relatedPlannedData(sizing)],
    };
  },
};
