/** Holds the messages and the codes of the findings about dumps. */

import { tr } from '../../../base/messages/message';

export const messages = {
  inLine: tr('Line {line}: {problem}'),
  cutOff: tr(
    'This pd-ctl output breaks off before its end, so it is not used. Save it again with `{command}`.',
  ),
  invalidJson: tr(
    'This is not valid JSON, and the file is not used. Save the output again with `{command}`.',
  ),
  errorReply: tr(
    'This file has no data, only a message of pd-ctl: “{text}”. Save the output again with `{command}`.',
  ),
  binary: tr(
    'This file is binary, for example an archive. Unpack it, or save the output again with `{command}`.',
  ),
  notBootstrapped: tr(
    'PD answered “{text}”: no TiKV has joined it yet. Start TiKV, or ask the PD of the right cluster, and run `{command}` again.',
  ),
  noLeader: tr(
    'PD answered “{text}”: it has no leader. If that lasts, most PD members are down or cut off. Bring them back, and run `{command}` again.',
  ),
  noReports: tr(
    'No store has reported to this PD leader yet, so the output does not show which stores are alive. Check that TiKV runs and can reach PD, wait a minute, and run `{command}` again.',
  ),
  emptyFile: tr('This pd-ctl output is empty. Save it again with `{command}`.'),
  emptyList: tr('PD lists nothing here: nothing of the file is used. Was it taken from the right cluster?'),
  otherDump: tr(
    'The name of this file says output of `{wanted}`, but it contains that of `{command}` and is read as such.',
  ),
  singleItemReply: tr(
    'This output shows only one store or Region, and is not used. List them all with `{command}`.',
  ),
  noDump: tr('This is not a known output of pd-ctl, and is not used. Expected the output of `{command}`.'),
  twice: tr('Two files have this kind of pd-ctl output: {other} is used.'),
  differ: tr(
    'This pd-ctl output contradicts {other}. The settings come from that file. Each node gets the later of its two states, or else the worse.',
  ),
  countMismatch: tr(
    '`count` says {count}, but {found} are listed: this is only a part, so percentages computed from it are wrong. Save it again with `{command}`.',
  ),
  sameStore: tr('Store {id} is listed twice; the later entry is used.'),
  sameRegion: tr(
    '{count} Regions are listed more than once, the first of them {id}; each counts once. The Regions changed while PD listed them. Save the output again with `{command}`.',
  ),
  sameAddress: tr(
    'Stores {one} and {other} have the same address {address}: PD counts two, but one process answers. The old one must become Tombstone and be removed (`pd-ctl store delete {one}`, then `store remove-tombstone`).',
  ),
  firstStore: tr('Store {id}.'),
  missingField: tr('This entry has no {what} and is left out.'),
  badValue: tr('“{text}” cannot be read as {what}; it is left out.'),
  // This phrase fills `{what}` in `badValue`.
  size: tr('a size'),
  unknownState: tr(
    '`{key}` of {address} is missing or unknown, so the node may be down. Save the output again with `{command}`.',
  ),
  needsStores: tr(
    'This file refers to stores only by ID. It is not used without the output of `pd-ctl store`.',
  ),
  unknownStore: tr(
    '{count} peers are on store {store}, which `{command}` does not list: they count as gone. Save both outputs at the same time.',
  ),
  noCluster: tr(
    'No store of this output is in the cluster’s files: it has {listed}, and {topology} has {written}. If both are the same cluster, use PD’s addresses in the file, or give the output without the file.',
  ),
  whichCluster: tr(
    'This pd-ctl output lists no store, so it could be of any of {count} clusters. Add the output of `pd-ctl store`.',
  ),
};

export const dumpCode = {
  broken: 'state/broken-dump',
  empty: 'state/empty-dump',
  wrongFile: 'state/wrong-dump',
  count: 'state/partial-dump',
  duplicate: 'state/duplicate-id',
  address: 'state/duplicate-address',
  value: 'state/bad-value',
  orphan: 'state/unknown-store',
  noCluster: 'state/other-cluster',
  partialList: 'state/partial-list',
  listsDisagree: 'state/lists-disagree',
} as const;
