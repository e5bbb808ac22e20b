/** Decides what may change while data is offline: only the size of the disks. */

import { tr } from '../../../base/messages/message';
import type { Node } from '../../../model/description/nodes';
import { readOnly } from '../../actions/action';
import { bringBack, idsOf } from '../../actions/processes';
import { outageWords } from '../../judge/outage-first';
import { outageNow } from '../../judge/outage-now';
import type { Phase, RefusalKind, Runbook, StepKind, WrittenStep } from '../runbook';

const refusals = {
  anyChange: {
    reason: tr('{cause} No change is safe before the service is back.'),
    instead: tr(
      'Bring back the nodes that can still start. Do not scale in any node.<cli> For nodes that can never start again, follow the recovery that `regionwise why` prints.</cli> Then save the pd-ctl output again.',
    ),
  },
  moreThanSpace: {
    reason: tr('{cause} Only larger disks are safe before the service is back.'),
    instead: tr(
      'Grow the disks first, as a change of its own. Do not scale in any node. Once the stores are Up, save the pd-ctl output again, and plan the rest.',
    ),
  },
} satisfies Record<string, RefusalKind>;

const startStep: StepKind = {
  title: tr('Start {names}'),
  before: [tr('Their file systems have free space.')],
  waitFor: tr('The state of {names} is Up.'),
  ifSkipped: tr('The stores may stay down.'),
  undo: tr('None is needed.'),
  minutes: 2,
};

/** Adds a step that starts the stores that are down and have got larger disks. Kubernetes restarts Pods by itself. */
function startGrownStores(runbook: Runbook, down: readonly Node[]): void {
  const grown = down.filter(({ id }) =>
    runbook.difference.hardware.some(({ instance }) => instance.id === id),
  );
  if (grown.length === 0 || runbook.described.isKubernetes) return;
  // A rollback must not stop them again.
  const commands = [readOnly(bringBack(idsOf(grown)).commands)];
  runbook.add({ kind: startStep, args: { names: runbook.names(grown) }, commands });
}

/** Returns true for a step that makes disks or volumes larger, and stops no node. */
function onlyAddsSpace({ difference }: Runbook, { at = [], operations = [] }: WrittenStep): boolean {
  const places = [
    ...difference.manifests.filter(({ what }) => what === 'volumes'),
    ...difference.hardware.filter(({ resource, from, to }) => resource === 'disk' && to > from),
  ].map((change) => change.at);
  return (
    at.length > 0 &&
    at.every((place) => places.includes(place)) &&
    operations.every(({ what }) => what === 'set')
  );
}

/**
 * Replaces all refusals with a single one if the cluster is in an outage today, unless the steps only add space. The other
 * refusals may advise a scale-in, which would delete copies that a quorum needs.
 */
export const limitDuringOutage: Phase = (runbook) => {
  const { steps, sides } = runbook;
  const outage = outageNow(sides.today.described);
  const growing = steps.filter((step) => onlyAddsSpace(runbook, step));
  if (outage === undefined) return;
  if (growing.length === steps.length && runbook.refusals.length === 0)
    return startGrownStores(runbook, outage.stores);
  const needsSpace = growing.length < steps.length && growing.length + outage.full.length > 0;
  runbook.refusals.length = 0;
  // `members` are the PD members that are down. The list is empty if PD has a majority.
  runbook.refuse(
    needsSpace ? refusals.moreThanSpace : refusals.anyChange,
    outage.members.length > 0 ? 'PD' : 'TiKV',
    {
      cause: outageWords(outage).cause,
    },
  );
};
