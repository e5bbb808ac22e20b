/** Checks a change as a whole against the running cluster. These refusals and risks apply in any order of the steps. */

import { groupBy } from '../../../base/collections/maps';
import { atLeast } from '../../../base/facts/versions';
import { message, tr } from '../../../base/messages/message';
import type { Phase, RefusalKind } from '../runbook';
import { checkDriftedNodes } from './drift';
import { reportedStoreVersions, statedVersion } from './store-versions';

const downgrade: RefusalKind = {
  reason: tr(
    'The pd-ctl output shows {found} on {subject}. For them {to} is a downgrade, and TiDB supports none.',
  ),
  instead: tr(
    'Write {found} or a later version into the new file. That also finishes an upgrade that broke off.',
  ),
};

const otherVersion = tr(
  'The pd-ctl output shows {found} on {names}, and the files say {stated}. This change plan does not change that.',
);

const risks = {
  presumedDead: tr(
    'No pd-ctl output shows the state of {names}. This change plan counts them as down, like the other nodes of their machine.',
  ),
  maybeDead: tr(
    'No pd-ctl output shows the state of {names}, and other nodes of their machine are down. If the machine is dead, replace these too: TiUP must reach every machine.',
  ),
};

/**
 * Refuses the change if it would downgrade a running store. Adds a risk if a store's version differs from the files and
 * the change does not correct it. Each store has three versions:
 * - `found`: the version that it runs, according to the dump.
 * - `stated`: its version in today's files.
 * - `to`: its version in the wanted files.
 */
const checkStoreVersions: Phase = (runbook) => {
  const { after } = runbook.difference;
  const stores = reportedStoreVersions(runbook.sides.today.cluster).map((store) => ({
    ...store,
    to: statedVersion(after, store.instance) ?? store.stated,
  }));
  // Find the stores for which the files describe an upgrade, but which already run a newer version. A downgrade between
  // the files themselves is refused elsewhere.
  const newerThanWanted = stores.filter(
    ({ found, stated, to }) => !atLeast(stated, to) && !atLeast(to, found),
  );
  // The stores are sorted by version, oldest first.
  const newest = newerThanWanted.at(-1);
  if (newest !== undefined) {
    const { found, to } = newest;
    const names = runbook.names(newerThanWanted.filter((store) => store.found === found));
    runbook.refuse(downgrade, names, { found, to }, after.version.at);
  }
  const mismatched = stores.filter(
    ({ found, stated, to }) => to === stated && !(atLeast(found, to) && atLeast(to, found)),
  );
  for (const [found, group] of groupBy(mismatched, (store) => store.found))
    runbook.risks.push(
      message(otherVersion, { found, names: runbook.names(group), stated: group[0].stated }),
    );
};

/**
 * Adds risks for nodes of unknown state that share a machine with a dead node. If the change removes such a node, it is
 * `presumed` dead. If the node stays, it is `doubtful`.
 */
const addDeadMachineRisks: Phase = (runbook) => {
  const { presumed, doubtful } = runbook.deadNodes;
  if (runbook.steps.length === 0) return;
  if (presumed.length > 0)
    runbook.risks.push(message(risks.presumedDead, { names: runbook.names(presumed) }));
  if (doubtful.length > 0) runbook.risks.push(message(risks.maybeDead, { names: runbook.names(doubtful) }));
};

export const runningStateChecks: readonly Phase[] = [
  checkStoreVersions,
  checkDriftedNodes,
  addDeadMachineRisks,
];
