import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { planned, storesIn } from '../resources/example';
import { dataRelated, sizedOf } from '../resources/sized';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

/** What PD takes for the report of one peer in Online Unsafe Recovery: 500 MiB for 100,000 of them. */
const bytesPerPeer = (500 * 1024 ** 2) / 100_000;

export const recoveryMemory: Rule = {
  code: 'pd/recovery-memory',
  severity: 'information',
  title: tr('PD has too little memory to recover without a quorum'),
  why: tr(
    'When a majority of the copies is lost for good, Online Unsafe Recovery lets the survivors go on. All stores report all of their peers to PD’s leader at once, and it holds them in memory: about 500 MiB for 100,000. A PD that runs out of memory then is the worst moment for it.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/online-unsafe-recovery'],
  liveCheck: 'pd-ctl store',
  example: {
    bad: storesIn(40, '  tikv:\n    coprocessor.region-split-size: 96MiB\n'),
    good: storesIn(40),
    beside: planned('30 TB', '4 TB, memory: 64 GiB }\n  pd: { memory: 4 GiB'),
  },
  check: function* (cluster, context) {
    const members = context.ofRole('pd');
    const memories = members.flatMap(({ resources }) => resources.memoryBytes?.value ?? []);
    const sized = sizedOf(cluster, context);
    const peersPerStore = sized?.sheet.value('peers_per_store')?.mid;
    if (sized === undefined || peersPerStore === undefined || memories.length < members.length) return;
    const peers = Math.round(peersPerStore * context.tikv.length);
    const [needed, memory] = [peers * bytesPerPeer, Math.min(...memories)];
    if (members.length === 0 || needed <= memory) return;
    yield {
      at: sectionKey(cluster, 'pd'),
      template: tr(
        'To recover after a loss of quorum, PD’s leader would hold the reports of {peers} peers: {needed}, and it has {memory}. Give PD more memory, or make Regions larger.',
      ),
      args: { peers, needed: printBytes(needed, 'binary'), memory: printBytes(memory, 'binary') },
      related: dataRelated(sized),
    };
  },
};
