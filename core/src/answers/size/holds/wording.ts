/** Holds the words that the holdings of TiKV, TiDB and TiFlash share. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Instance } from '../../../input/cluster/cluster';
import type { CapacityStatement, HeadroomLimit } from '../../../model/results/size-result';
import { namesOf } from './arithmetic';

/** The words of a holding, without what it is about. */
export type HoldingWords = Omit<Unrendered<CapacityStatement>, 'component' | 'of' | 'assumed'>;

export const sharedWords = {
  about: tr('about {value}'),
  ifDisk: tr('{figure}, if each disk has {size}'),
  ifOtherDisks: tr('{figure}, if unknown disks have {size}'),
  assumed: tr('{headline} (assumed)'),
  recommended: tr('No file gives that size, so the one that TiDB’s documentation recommends is assumed.'),
};

const messages = {
  disk: tr('Storage: how large is the disk?'),
  cpu: tr('QPS: how many cores are there?'),
  notAssumed: tr('No file gives this value, and the recommended hardware would be a poor guess here.'),
  smallDisks: tr('The disks of {name} are too small to hold data'),
  lacks: tr('{name} has too little {resource} for any load'),
  raftLog: tr('Under load, the Raft log and the other files alone can fill such a disk to its limit.'),
  noRoom: tr('No room for data'),
  noLoad: tr('No room for queries'),
  nothing: tr('nothing: too small'),
};

const asks = { disk: tr('Enter the disk size…'), cpu: tr('Enter the cores…') };

/** Returns the words that ask for hardware which is neither stated nor assumed. */
export function askingWords(resource: 'cpu' | 'disk', { id }: Instance): HoldingWords {
  return {
    titles: [messages[resource], asks[resource]].map((title) => message(title)),
    unknown: { resource, node: id },
    arithmetic: [message(messages.notAssumed)],
  };
}

/** Says that a resource is used up even without data or queries. It stands in place of a limit of 0. */
export function exhaustedText(limit: Pick<HeadroomLimit, 'component' | 'resource'>): Message {
  return message(limit.resource === 'disk-space' ? messages.smallDisks : messages.lacks, namesOf(limit));
}

/** Returns the words for a limit of 0. */
export function exhaustedWords(limit: Pick<HeadroomLimit, 'component' | 'resource'>): HoldingWords {
  return {
    amount: message(messages.nothing),
    titles: [
      exhaustedText(limit),
      message(limit.resource === 'disk-space' ? messages.noRoom : messages.noLoad),
    ],
    arithmetic: limit.resource === 'disk-space' ? [message(messages.raftLog)] : [],
  };
}
