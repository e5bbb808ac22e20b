/** Explains why the stores on Kubernetes count with another size than their manifest requests. */

import { roleName } from '../../../base/facts/roles';
import { message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import { type Cluster, isStore } from '../../../input/cluster/cluster';
import { componentDisk } from '../../../input/formats/operator/resources';
import type { RemarkRow } from '../../../model/results/statements/remark';
import { familyOf } from '../../../model/sizing/families';
import type { Order } from '../order';

const messages = {
  larger: tr(
    'The saved status shows {name} volumes of {real}, but new Pods ask for only {requested}. Raise the request to the real size before you add any.',
  ),
  smaller: tr(
    'The saved status shows {name} volumes of {real}, and not yet the requested {requested}. They count with {real}.',
  ),
};

/** Returns a remark for each set of stores whose volumes differ from the request. */
export function savedVolumeRemarks({ kubernetes }: Cluster, orders: readonly Order[]): RemarkRow[] {
  const print = (bytes: number) => printBytes(bytes, familyOf(bytes));
  return (kubernetes?.podSets ?? []).filter(isStore).flatMap((set): RemarkRow | [] => {
    const { role, pods, spec, claims } = set;
    if (claims?.[0] === undefined) return [];
    const [real, requested] = [claims[0], undefined].map(
      (one) => componentDisk(pods, role, spec, one)?.value,
    );
    if (!real || !requested || real === requested) return [];
    const isOrdered = orders.some(({ component, add }) => component === role && add.length > 0);
    const args = { name: roleName(role), real: print(real), requested: print(requested) };
    return {
      id: `saved-volumes-${role}`,
      topic: `disks:saved-${role}`,
      part: 'also',
      rank: isOrdered && real > requested ? 'vital' : 'main',
      texts: [message(real > requested ? messages.larger : messages.smaller, args)],
    };
  });
}
