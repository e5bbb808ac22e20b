/** The edit `forwarding`: every TiDB gets `enable-forwarding`. */

import {
  forwardingFault,
  forwardingKey,
  forwardingSince,
  hasForwarding,
} from '../../../base/facts/forwarding';
import { tr } from '../../../base/messages/message';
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
import { withCaveat } from '../caveats';
import { changed, described, unusualStyle } from '../steps';

const messages = {
  tooOld: tr('TiDB has enable-forwarding only since {since}, and this cluster runs {version}.'),
  noTidb: tr('The files have no TiDB, and enable-forwarding is a setting of TiDB.'),
  // Source: TiDB documentation, tidb-configuration-file.
  risk: tr(
    'With enable-forwarding, TiDB may take a server that is down for one behind a cut, which can slow queries. TiDB’s documentation advises it only for networks that have failed before.',
  ),
};

export function forwarding(proposal: Proposal): Result<Proposal> {
  const { cluster } = proposal;
  const version = cluster.version.value;
  const count = cluster.instances.filter(({ role }) => role === 'tidb').length;
  const isOn = (one: Proposal) => described(one).requests.forwarding.size === count;
  if (!hasForwarding(version)) return refused(messages.tooOld, { since: forwardingSince, version });
  if (count === 0) return refused(messages.noTidb);
  const problem = whyNoPlaceForForwarding(cluster);
  if (problem !== undefined) return { ok: false, problem };
  const after = changed(
    proposal,
    isOn(proposal) ? {} : { edits: editsOf(cluster), notes: [editNote('danger', messages.risk)] },
  );
  if (!after.ok) return after;
  if (!isOn(after.result)) return unusualStyle;
  const fault = forwardingFault(version);
  return fault ? { ok: true, result: withCaveat(after.result, fault) } : after;
}

function editsOf(cluster: Cluster): readonly Edit[] {
  if (cluster.kubernetes !== undefined)
    return cluster.kubernetes.podSets.flatMap((set) =>
      set.role === 'tidb' ? setInManifest(set, [forwardingKey], true) : [],
    );
  const root = asMap(cluster.root);
  const isShared = findPath(sharedConfig(cluster, 'tidb'), forwardingKey) !== undefined;
  // An instance's own value would override the shared one.
  const stated = componentMaps(cluster, 'tidb').flatMap((map) =>
    findAll(map, forwardingKey).flatMap(({ value }) => value ?? []),
  );
  return [
    ...stated.map((at) => ({ at, newText: 'true' })),
    ...(root === undefined || isShared ? [] : setShared(root, 'tidb', [forwardingKey], true)),
  ];
}
