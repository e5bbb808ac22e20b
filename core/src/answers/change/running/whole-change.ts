/** Finds the refusals and risks that the running cluster causes for the whole change, whatever the order of its steps. */

import { groupBy } from '../../../base/collections/maps';
import { atLeast } from '../../../base/facts/versions';
import { message, tr } from '../../../base/messages/message';
import type { Phase, RefusalKind } from '../runbook';
import { driftedNodes } from './drift';
import { reported, statedVersion } from './store-versions';

const downgrade: RefusalKind = {
  reason: tr('The dump shows {found} on {subject}. For them {to} is a downgrade, and TiDB supports none.'),
  instead: tr(
    'Write {found} or a later version into the new file. That also finishes an upgrade that broke off.',
  ),
};

const otherVersion = tr(
  'The dump shows {found} on {names}, and the files say {stated}. This plan does not change that.',
);

const risks = {
  taken: tr(
    'No dump shows the state of {names}. This plan counts them as down, like the other nodes of their machine.',
  ),
  staying: tr(
    'No dump shows the state of {names}, and other nodes of their machine are down. If the machine is dead, replace these too: TiUP must reach every machine.',
  ),
};

/** Refuses a version that is older than a store's. Adds a risk for stores that keep a version other than their file's. */
const storeVersions: Phase = (book) => {
  const { after } = book.difference;
  const stores = reported(book.sides.today.cluster).map((one) => ({
    ...one,
    to: statedVersion(after, one.instance) ?? one.stated,
  }));
  // A downgrade between the two files is refused elsewhere.
  const newer = stores.filter(({ found, stated, to }) => !atLeast(stated, to) && !atLeast(to, found));
  const newest = newer.at(-1);
  if (newest !== undefined) {
    const { found, to } = newest;
    const names = book.names(newer.filter((one) => one.found === found));
    book.refuse(downgrade, names, { found, to }, after.version.at);
  }
  const others = stores.filter(
    ({ found, stated, to }) => to === stated && !(atLeast(found, to) && atLeast(to, found)),
  );
  for (const [found, own] of groupBy(others, (one) => one.found))
    book.risks.push(message(otherVersion, { found, names: book.names(own), stated: own[0].stated }));
};

/** Adds risks that state what the plan assumes about the nodes on dead machines. */
const deadMachines: Phase = (book) => {
  const { presumed, doubtful } = book.deadNodes;
  if (book.steps.length === 0) return;
  if (presumed.length > 0) book.risks.push(message(risks.taken, { names: book.names(presumed) }));
  if (doubtful.length > 0) book.risks.push(message(risks.staying, { names: book.names(doubtful) }));
};

export const byRunningState: readonly Phase[] = [storeVersions, driftedNodes, deadMachines];
