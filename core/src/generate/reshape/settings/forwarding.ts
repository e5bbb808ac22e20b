/** The edit `forwarding`: every TiDB gets `enable-forwarding`, and every TiKV `pd.enable-forwarding`. */

import {
  forwardingFault,
  forwardingKeys,
  forwardingSince,
  hasForwarding,
} from '../../../base/facts/forwarding';
import { message, tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import type { Edit } from '../../../base/text/tree/node';
import { asMap } from '../../../base/text/tree/walk';
import { setInManifest } from '../../../edits/set-in-manifest';
import { setShared } from '../../../edits/set-shared';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps, sharedConfig } from '../../../input/config/component-maps';
import { whyNoPlaceForForwarding } from '../../../input/config/forwarding-place';
import { findAll, findPath } from '../../../input/formats/keys';
import { editNote } from '../../../workspace/proposal/note';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { withCaveat } from '../caveats';
import { changed, unusualStyle } from '../steps';

const messages = {
  tooOld: tr('TiDB has enable-forwarding only since {since}, and this cluster runs {version}.'),
  noTidb: tr('The files have no TiDB, and enable-forwarding is a setting of TiDB.'),
  byHand: tr(
    'The manifest has no place for TiKV’s pd.enable-forwarding. Set it by hand, so that the stores report to PD during a cut.',
  ),
  // Source: TiDB documentation, tidb-configuration-file.
  risk: tr(
    'With enable-forwarding, TiDB may take a server that is down for one behind a cut, which can slow queries. TiDB’s documentation advises it only for networks that have failed before.',
  ),
};

type Forwarder = keyof typeof forwardingKeys;

export function forwarding(proposal: Proposal): Result<Proposal> {
  const { cluster } = proposal;
  const version = cluster.version.value;
  if (!hasForwarding(version)) return refused(messages.tooOld, { since: forwardingSince, version });
  if (cluster.instances.every(({ role }) => role !== 'tidb')) return refused(messages.noTidb);
  const problem = whyNoPlaceForForwarding(cluster);
  if (problem !== undefined) return { ok: false, problem };
  const ofTidb = turnedOn(proposal, 'tidb');
  if (!ofTidb.ok) return ofTidb;
  const after = whyNoPlaceForForwarding(cluster, 'tikv')
    ? ({ ok: true, result: withCaveat(ofTidb.result, message(messages.byHand)) } as const)
    : turnedOn(ofTidb.result, 'tikv');
  const fault = forwardingFault(version);
  return after.ok && fault ? { ok: true, result: withCaveat(after.result, fault) } : after;
}

function turnedOn(proposal: Proposal, role: Forwarder): Result<Proposal> {
  const { cluster } = proposal;
  const count = cluster.instances.filter((instance) => instance.role === role).length;
  const isOn = (one: Proposal) => {
    const { requests } = descriptionOf(one);
    return (role === 'tidb' ? requests.forwarding : requests.forwardingStores()).size === count;
  };
  const notes = role === 'tidb' ? [editNote('danger', messages.risk)] : [];
  const after = changed(proposal, isOn(proposal) ? {} : { edits: editsOf(cluster, role), notes });
  return after.ok && !isOn(after.result) ? unusualStyle : after;
}

function editsOf(cluster: Cluster, role: Forwarder): readonly Edit[] {
  const key = forwardingKeys[role];
  if (cluster.kubernetes !== undefined)
    return cluster.kubernetes.podSets.flatMap((set) =>
      set.role === role ? setInManifest(set, key.split('.'), true) : [],
    );
  const root = asMap(cluster.root);
  const isShared = findPath(sharedConfig(cluster, role), key) !== undefined;
  // An instance's own value would override the shared one.
  const stated = componentMaps(cluster, role).flatMap((map) =>
    findAll(map, key).flatMap(({ value }) => value ?? []),
  );
  return [
    ...stated.map((at) => ({ at, newText: 'true' })),
    ...(root === undefined || isShared ? [] : setShared(root, role, key.split('.'), true)),
  ];
}
