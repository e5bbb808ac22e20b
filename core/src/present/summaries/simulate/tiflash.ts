/** Builds the figure for the effect of a simulated failure on TiFlash. */

import { groupBy } from '../../../base/collections/maps';
import { message, type Template, tr, type Wording } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { idsIn } from '../../../model/results/absences';
import { bucketPath } from '../../../model/results/bucket';
import { markOf } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { SimulatedStore } from '../../../model/results/simulation/store-result';
import { remarksOf } from '../../../model/results/statements/remark';
import { repairBlock } from './block-reason';
import { type FigureReading, figureOf, type SimulationFigure } from './figure';

const messages = {
  label: tr('TiFlash'),
  fails: tr('queries fail'),
  failsUntilRepair: tr('queries fail until the repair has rebuilt their data'),
  noBucket: tr('no node reaches S3'),
  behindCut: tr('the cut keeps them from some data'),
  unknown: tr('unknown'),
  unplaced: tr('the location of its nodes is unknown'),
  goOn: tr('queries go on'),
  some: tr('{left} of {count} nodes left'),
  ofKind: tr('{left} of {count} {nodes} left'),
};

/** The short forms of the large figure. */
const few = {
  label: tr('TiFlash’s queries'),
  fail: tr('fail'),
  untilRepair: tr('until the repair ends'),
  goOn: tr('go on'),
};

/** The plural name of each kind of TiFlash node. */
export const tiflashNodeNames: Readonly<Record<Exclude<SimulatedStore['role'], 'tikv'>, Template>> = {
  tiflash: tr('TiFlash'),
  'tiflash-write': tr('Write Nodes'),
  'tiflash-compute': tr('Compute Nodes'),
};

/** Returns TiFlash's state at the moment with the fewest running nodes. Returns undefined if no TiFlash is affected. */
export function tiflashFigure(result: SimulateResult): SimulationFigure | undefined {
  return figureOf('tiflash', messages.label, tiflashState(result));
}

function tiflashState(result: SimulateResult): FigureReading | undefined {
  const { stores, absences } = result;
  const nodes = stores.flatMap(({ role, address, before }) =>
    role === 'tikv' ? [] : { role, address, before },
  );
  if (nodes.length === 0) return undefined;
  // An absence is a period in which a node, or the S3 bucket, is out of service.
  const tiflashAbsences = absences.filter(({ id }) => nodes.some(({ address }) => address === id));
  // `before` is a store's state before the simulation.
  const runningAt = (tMs: number) => {
    const failed = idsIn(tiflashAbsences, 'failed', tMs);
    return nodes.filter(({ address, before }) => !failed.has(address) && isRunning(before.state));
  };
  const fewestRunning = tiflashAbsences
    .map(({ fromMs }) => runningAt(fromMs))
    .reduce((fewest, running) => (running.length < fewest.length ? running : fewest), runningAt(0));
  const countsByKind = [...groupBy(nodes, ({ role }) => role)].map(([role, nodesOfRole]) => ({
    nodes: message(tiflashNodeNames[role]),
    left: nodesOfRole.filter((node) => fewestRunning.includes(node)).length,
    count: nodesOfRole.length,
  }));
  const note = listOf(countsByKind.map((kind) => message(messages.ofKind, kind)));
  const hitKinds = countsByKind.filter(({ left, count }) => left < count);
  const shortNote = listOf(hitKinds.map((kind) => message(messages.ofKind, kind)));
  const status = markOf(result, 'tiflash');
  const large = (value: Template, note: Wording) => ({
    label: message(few.label),
    value: message(value),
    note,
    status: value === few.fail ? ('warning' as const) : status,
  });
  if (absences.some(({ id }) => id === bucketPath)) {
    const cause = message(messages.noBucket);
    return { text: message(messages.fails), status, note: cause, large: large(few.fail, cause) };
  }
  // With guessed zones, the mark is only a question, although the queries fail in the simulation.
  if (status === 'warning' || remarksOf(result).some(({ id }) => id === 'tiflash')) {
    if (result.cut && hitKinds.length === 0) {
      const cause = message(messages.behindCut);
      return { text: message(messages.fails), status, note: cause, large: large(few.fail, cause) };
    }
    const isRebuilt =
      typeof result.repair?.endsMs === 'number' &&
      repairBlock(result) === undefined &&
      fewestRunning.some(({ role }) => role === 'tiflash');
    return {
      text: message(isRebuilt ? messages.failsUntilRepair : messages.fails),
      status,
      note,
      large: large(few.fail, isRebuilt ? message(few.untilRepair) : shortNote),
    };
  }
  // `perhapsFailed` lists the nodes whose location is unknown, so that they may be in the failed domain.
  if (nodes.some(({ address }) => result.perhapsFailed.includes(address))) {
    const cause = message(messages.unplaced);
    return { text: message(messages.unknown), status, note: cause, large: large(messages.unknown, cause) };
  }
  if (fewestRunning.length === nodes.length) return undefined;
  const left =
    countsByKind.length > 1
      ? note
      : message(messages.some, { left: fewestRunning.length, count: nodes.length });
  // While the cluster is down, no query goes on.
  if (result.outage)
    return {
      text: left,
      rank: 'detail',
      large: { value: `${fewestRunning.length} / ${nodes.length}`, note: shortNote },
    };
  return { text: message(messages.goOn), note: left, large: large(few.goOn, shortNote) };
}

/** Returns true for a store that runs. In PD's terms, an `Offline` store still runs while its data is moved away. */
function isRunning(state: SimulatedStore['before']['state']): boolean {
  return state === 'Up' || state === 'Offline';
}
