/**
 * Names the time in which Regions have half of their voters in one failure domain. PD adds or removes one voter of a
 * Region at a time, and serves the other Regions before it comes back. So between three and five voters, many Regions
 * have four for a long time.
 */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printDuration, printShare } from '../../../base/units/print';
import { isVoter, type Region } from '../../../engines/placement/model/region';
import type { Description } from '../../../model/description/describe';
import { assumedData, timeAssuming } from '../../conditions/assumed-data';
import type { Ending } from '../../simulate/ending';
import type { Runbook } from '../runbook';
import { crowdedPlace, type MidwayLevel } from './places';

const messages = {
  risk: tr(
    'The cluster survives the loss of {place} before and after the change, but not during {steps}. For about {time}, that loss would take up to {share} of the data offline.',
  ),
  anyPlace: tr('one {level:term}'),
  cause: tr(
    'PD changes one replica at a time, so for a while Regions have {voters} voters with {count} in one {level:term}.',
  ),
  step: tr('step {from}'),
  steps: tr('steps {from} to {to}'),
  addLearners: tr(
    'To shorten that time, first add the new replicas as learners, with a placement rule or policy. Once they have their data, raise the number of voters, and only then drop the learners.',
  ),
  demote: tr(
    'To shorten that time, ask for the surplus replicas as learners, with a placement rule or policy. Lower the number of voters right after that, and drop the learners last.',
  ),
};

/** Below this time, further steps with learners would gain too little. */
const minMsForLearners = 10 * 60_000;

interface Exposure {
  readonly fromMs: number;
  toMs: number;
  /** The highest share of all Regions that the loss of one domain takes offline. */
  share: number;
  /** The paths of the domains whose loss does that. */
  readonly paths: Set<string>;
  readonly voters: number;
  readonly count: number;
  /** True if the first such Region gets more voters than it had. */
  readonly grows: boolean;
}

/** Returns the risk for the widest level that has one. */
export function voterRisks(
  runbook: Runbook,
  ending: Ending,
  levels: () => readonly MidwayLevel[],
): Message[] {
  for (const level of ending.stage.voterChanges.length === 0 ? [] : levels()) {
    const exposure = exposureAt(level, ending);
    if (exposure !== undefined) return [riskOf(runbook, ending, level, exposure)];
  }
  return [];
}

/** Replays PD's operators, and returns the time from the first Region in danger until the last is out of it. */
function exposureAt(level: MidwayLevel, { stage, script, layout }: Ending): Exposure | undefined {
  const { world } = stage;
  const votersOf = (region: Region | undefined) =>
    (region?.peers ?? []).flatMap((peer) =>
      isVoter(peer) ? (script.described.storeById.get(peer.storeId)?.node.id ?? []) : [],
    );
  // A Region of two voters depends on two domains, and is counted for the first.
  const pathByRegion = new Map<number, string>();
  const shareByPath = new Map<string, number>();
  const addShare = (path: string, share: number) =>
    shareByPath.set(path, (shareByPath.get(path) ?? 0) + share);
  let exposure: Exposure | undefined;
  for (const { after, toMs } of inTimeOrder(stage.voterChanges)) {
    const share = world.weightOf(after.id) / world.totalWeight;
    const oldPath = pathByRegion.get(after.id);
    if (oldPath !== undefined) addShare(oldPath, -share);
    if (oldPath !== undefined && exposure !== undefined) exposure.toMs = toMs;
    pathByRegion.delete(after.id);
    const voters = votersOf(after);
    const place = crowdedPlace(voters, level.placeOf);
    if (place === undefined || !level.isSurvivedAtEnds(place.path, 'tikv')) continue;
    pathByRegion.set(after.id, place.path);
    addShare(place.path, share);
    const grows =
      votersOf(world.regions[after.id - 1]).length > votersOf(layout.regions[after.id - 1]).length;
    exposure ??= {
      fromMs: toMs,
      toMs,
      share: 0,
      paths: new Set(),
      voters: voters.length,
      count: place.count,
      grows,
    };
    exposure.paths.add(place.path);
    exposure.share = Math.max(exposure.share, shareByPath.get(place.path) ?? 0);
  }
  return exposure;
}

/** Sorts operators by their end. One that copies no data ends at once, but not before the Region's previous operator. */
function inTimeOrder(operators: Ending['stage']['voterChanges']) {
  const lastMs = new Map<number, number>();
  return operators
    .map(({ after, toMs: ownMs }) => {
      const toMs = Math.max(ownMs, lastMs.get(after.id) ?? 0);
      lastMs.set(after.id, toMs);
      return { after, toMs };
    })
    .sort((a, b) => a.toMs - b.toMs);
}

/** Returns the number of voters that the rules ask for in each class of data, as comparable text. */
function voterCounts(described: Description | undefined): string {
  return `${described?.classes.map(({ rules }) => sum(rules.map(({ role, count }) => (role === 'learner' ? 0 : count))))}`;
}

function riskOf(
  runbook: Runbook,
  ending: Ending,
  { name: level, nameOf }: MidwayLevel,
  exposure: Exposure,
): Message {
  const { fromMs, toMs, share, paths, voters, count, grows } = exposure;
  const stepOf = (progress: Ending['operations'][number] | undefined) =>
    runbook.steps.findIndex(({ operations }) => progress && operations?.includes(progress.operation)) + 1;
  const begunBy = (ms: number) => ending.operations.filter(({ startsMs = 0 }) => startsMs <= ms);
  // The step that sets the number of replicas may leave the waiting to a later one.
  const configuring = begunBy(fromMs).filter(({ operation }) => operation.settings !== undefined);
  const counts = [ending.script.start, ...configuring.map(({ operation }) => operation.settings)].map(
    voterCounts,
  );
  const from = stepOf(
    configuring.findLast((_, index) => counts[index + 1] !== counts[index]) ?? begunBy(fromMs).at(-1),
  );
  const to = Math.max(from, stepOf(begunBy(toMs - 1).at(-1)));
  const time = timeAssuming(printDuration(Math.max(60_000, toMs - fromMs)), assumedData(ending.described));
  const steps = message(from === to ? messages.step : messages.steps, { from, to });
  const offersLearners = toMs - fromMs >= minMsForLearners && runbook.described.rules !== undefined;
  const [path = ''] = paths;
  const place = paths.size === 1 ? nameOf(path) : message(messages.anyPlace, { level });
  return paragraph([
    message(messages.risk, { place, steps, share: printShare(share, 'rough'), time }),
    message(messages.cause, { level, voters, count }),
    ...(offersLearners ? [message(grows ? messages.addLearners : messages.demote)] : []),
  ]);
}
