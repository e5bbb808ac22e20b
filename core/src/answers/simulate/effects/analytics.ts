/**
 * Says what the loss of TiFlash nodes does to analytical queries. TiDB leaves dead Compute Nodes out of each new query
 * (pingcap/tidb, batch_coprocessor.go). Every query needs a Write Node for each of its Regions (pingcap/tiflash,
 * StorageDisaggregated::buildReadTaskForWriteNode).
 */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Description } from '../../../model/description/describe';
import type { Period } from '../../../simulator/simulation/stage';
import { tiflashDuring } from '../after-simulation';

const messages = {
  noNode: tr('No TiFlash is left to run analytical queries.'),
  noCompute: tr('No Compute Node is left to run analytical queries.'),
  noWrite: tr('Analytical queries need a Write Node for each Region, even though S3 has the files.'),
  noReplica: tr('Some data of TiFlash is out of reach.'),
  behindCut: tr(
    'A TiFlash must reach both TiDB and the Regions’ leaders directly, because its requests cannot be forwarded through another node.',
  ),
  otherNode: tr('Analytical queries go on, because another TiFlash has a replica of the same data.'),
  // A user of v7.5.0 saw them fail all the same. Source: pingcap/tiflash#8774.
  otherWrite: tr(
    'Analytical queries should go on, because another Write Node has a replica of the same data.',
  ),
  otherCompute: tr(
    'Analytical queries that are running at that moment fail. New ones use the other Compute Nodes.',
  ),
};

export interface Analytics {
  readonly fails: boolean;
  readonly sentence: Message;
}

/** Returns what happens in one period. It is undefined if all TiFlash nodes serve, or if the effect is unknown. */
export function analyticsDuring(described: Description, period: Period): Analytics | undefined {
  const nodes = period.members.filter(({ role }) => role === 'tiflash');
  const lost = nodes.filter((node) => !period.serving.includes(node));
  const state = tiflashDuring(described, period);
  if (state === 'fails' && tiflashDuring(described, { ...period, reach: undefined }) !== 'fails')
    return { fails: true, sentence: message(messages.behindCut) };
  if (state === 'unknown' || lost.length === 0) return undefined;
  const compute = nodes.filter(({ tiflashMode }) => tiflashMode === 'compute');
  const losesWrite = lost.some(({ tiflashMode }) => tiflashMode === 'write');
  const fails = state === 'fails';
  const kind = (): keyof typeof messages => {
    if (compute.length === 0)
      return !fails ? 'otherNode' : lost.length === nodes.length ? 'noNode' : 'noReplica';
    if (!fails) return losesWrite ? 'otherWrite' : 'otherCompute';
    return compute.every((node) => lost.includes(node)) ? 'noCompute' : losesWrite ? 'noWrite' : 'noReplica';
  };
  return { fails, sentence: message(messages[kind()]) };
}
