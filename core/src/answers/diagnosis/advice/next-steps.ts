/** Combines all cases of advice into one ordered list of next steps. */

import { render } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import type { NextStep } from '../../../model/results/next-step';
import { type Access, type Command, commandLines } from '../../actions/action';
import { setupLines } from '../../actions/setup';
import { listed } from '../../conditions/name-lists';
import type { Advice, Case, Situation } from './advice';
import { pdMajority, pdSpare, quorums, storesBack, tidb } from './cases/bring-back';
import { emptyMembers, survivorOf } from './cases/pd-rebuild';
import { oneByOne, plannedWork } from './cases/planned-work';
import { allLost, isAllLost, recovery } from './cases/recovery';
import { diskFull, failoverRoom, partialFailures, pdSettings, slowStores } from './cases/remedies';
import { removingStuck } from './cases/removing-stuck';
import { replacement } from './cases/replacement';
import { room } from './cases/room';
import { tiflashReplicas } from './cases/tiflash-replicas';
import type { Trouble, TroubleObstacle } from './trouble';
import { silentStores } from './trouble';
import { namedByDomain, withDomainsBack } from './whole-domains';

/** The cases in the order to act on them: first restore the service, then restore redundancy. */
const cases: readonly Case[] = [
  oneByOne,
  plannedWork,
  partialFailures,
  pdMajority,
  quorums,
  tidb,
  pdSpare,
  recovery,
  // Changing a setting takes one command, so it comes before everything that needs a machine.
  pdSettings,
  slowStores,
  storesBack,
  diskFull,
  room,
  failoverRoom,
  tiflashReplicas,
  removingStuck,
  replacement,
];

/** The maximum number of nodes that a step names. The rest are counted. */
const namedMost = 3;

const ofDisks: ReadonlySet<string> = new Set(['low-space', 'low-space-ratio', 'disk-full']);

/** Returns the steps to take now, in order. The list is empty if nothing is wrong. */
export function adviceFor(trouble: Trouble): readonly Advice[] {
  const situation: Situation = {
    trouble: { ...trouble, obstacles: joinedObstacles(trouble) },
    names: (ids) => namedByDomain(trouble, ids) ?? listed(ids, namedMost),
  };
  const advice = (isAllLost(trouble) ? [allLost] : cases).flatMap((one) => one(situation));
  return withDomainsBack(advice, trouble);
}

/** Returns the advice as text and commands. */
export function nextSteps(trouble: Trouble): readonly Unrendered<NextStep>[] {
  // If no PD member survives, commands are sent to the first member of the new PD.
  const [pdAddress = ''] =
    trouble.pd === 'lost' && survivorOf(trouble) === undefined ? emptyMembers(trouble) : [trouble.pdAddress];
  return withSetup(
    adviceFor(trouble).map(({ title, commands, unless, isFallback }) => ({
      title,
      ...withOwnSetup(commands, { ...trouble, pdAddress }),
      ...(unless === undefined ? {} : { unless }),
      ...(isFallback && { isFallback }),
    })),
  );
}

/** Returns the commands of a step as text, with the definitions that they need. */
export function withOwnSetup(
  actions: readonly Command[],
  access: Access,
): Pick<Unrendered<NextStep>, 'commands' | 'setup'> {
  const commands = commandLines(actions, access);
  return { commands, setup: setupLines({ commands, access }) };
}

/** Keeps each definition only above the first step that needs it, because the user may never take a later step. */
export function withSetup(steps: readonly Unrendered<NextStep>[]): Unrendered<NextStep>[] {
  const asked = new Set<string>();
  return steps.map(({ setup: needed = [], ...step }) => {
    const setup = needed.filter((line) => !asked.has(render(line, 'en')));
    for (const line of setup) asked.add(render(line, 'en'));
    return setup.length === 0 ? step : { ...step, setup };
  });
}

/** Returns the obstacles merged into one for each remedy, with all affected stores. */
function joinedObstacles(trouble: Trouble): readonly TroubleObstacle[] {
  // The disk space of a store that does not answer is irrelevant, because the store cannot take copies anyway.
  const silent = new Set(silentStores(trouble).map(({ address }) => address));
  const felt = trouble.obstacles.filter(
    ({ reason, stores }) => !ofDisks.has(reason) || stores.some((store) => !silent.has(store)),
  );
  const found = new Map<string, TroubleObstacle>();
  for (const obstacle of felt) {
    const { reason, level, rule, setting, tiflash } = obstacle;
    const key = JSON.stringify([reason, level, rule, setting, tiflash !== undefined]);
    const stores = new Set([...(found.get(key)?.stores ?? []), ...obstacle.stores]);
    found.set(key, { ...obstacle, stores: [...stores] });
  }
  return [...found.values()];
}
