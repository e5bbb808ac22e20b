/** Reports nodes with fewer cores or less memory than TiDB's documentation requires, for tests or for production. */

import { advisedShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import {
  leastShapes,
  rolesWithMinimum,
  smallNodesOf,
  smallStoresOf,
  sufficientShare,
} from '../../model/capacity/limit/small-stores';
import { instancesOf } from '../../model/sizing/components';
import { memoryOf } from '../../model/sizing/hardware';
import type { Rule, Violation } from '../rule';

const messages = {
  tests: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented even for tests (nodes like it: {count}). Use larger machines, or write `objectives.survive: none` for a test cluster.',
  ),
  network: tr(
    'The network is slower than the 10 Gbit/s that are documented for production. Repairs and backups take longer.',
  ),
  memory: tr(
    '{store} has less than {memory} of memory, the least that is documented for production (nodes like it: {count}).',
  ),
  production: tr(
    '{store} has less than {cores} cores or {memory} of memory, the least that is documented for production (stores like it: {count}).',
  ),
};

/** TiDB's documentation asks for network cards of 10 Gbit/s in production. This is in bytes a second. */
const advisedBandwidth = 10e9 / 8;

/** Yields a note for a slow network, and for TiDB and PD with less memory than is documented for production. */
function* productionNotes(cluster: Cluster, bandwidth: Plan['network']['bandwidth']): Generator<Violation> {
  if (bandwidth?.at && bandwidth.value.mid < advisedBandwidth)
    yield { at: bandwidth.at, severity: 'information', template: messages.network };
  for (const role of ['tidb', 'pd'] as const) {
    const { memoryBytes } = advisedShapes.physical[role];
    const nodes = instancesOf(cluster, role);
    const memories = memoryOf(nodes);
    const small = nodes.filter((_, index) => (memories[index] ?? Infinity) < sufficientShare * memoryBytes);
    // A machine that is too small even for tests gets the warning instead.
    if (small[0] === undefined || smallNodesOf(cluster, role).length > 0) continue;
    const args = { store: small[0].id, memory: printBytes(memoryBytes), count: small.length };
    yield { at: small[0].head, severity: 'information', template: messages.memory, args };
  }
}

export const smallMachine: Rule = {
  code: 'resources/small-machine',
  severity: 'warning',
  title: tr('A node on too small a machine'),
  check: function* (cluster, context) {
    // Skip test clusters. A cluster is for production if its plan says so, or requires it to survive some failure.
    const { environment, objectives } = context.plan ?? {};
    const mustSurvive = (objectives?.survive?.unit ?? 'nothing') !== 'nothing';
    if (environment?.value === 'production') yield* productionNotes(cluster, context.plan?.network.bandwidth);
    if (!mustSurvive) return;
    for (const role of rolesWithMinimum) {
      const belowTests = smallNodesOf(cluster, role);
      const isAdvice = belowTests.length === 0 && role === 'tikv';
      const [first, ...others] = isAdvice
        ? smallStoresOf(cluster).map(({ instance }) => instance)
        : belowTests;
      if (first === undefined) continue;
      const { cpuCores, memoryBytes } = isAdvice ? advisedShapes.physical[role] : leastShapes[role];
      yield {
        at: first.head,
        template: isAdvice ? messages.production : messages.tests,
        args: { store: first.id, cores: cpuCores, memory: printBytes(memoryBytes), count: others.length + 1 },
        ...(isAdvice && { severity: 'information' }),
      };
    }
  },
};
