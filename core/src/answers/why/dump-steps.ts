/** Builds the next steps for problems that only a dump shows. */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Region } from '../../engines/placement/model/region';
import { schedulerOf } from '../../engines/placement/schedulers/catalogue';
import { isDisconnected } from '../../engines/placement/store/state';
import type { Description } from '../../model/description/describe';
import type { NextStep } from '../../model/results/next-step';
import { hasMajority } from '../../simulator/pd/outage';
import { pdCommand } from '../actions/pd-ctl';
import { resumeScheduler } from '../actions/pd-scheduling';
import { tikvCtlCommand } from '../actions/unsafe-recovery';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { commandsWithSetup } from '../diagnosis/advice/next-steps';

const messages = {
  resume: tr('Resume {name}, unless a restore or an import has paused it.'),
  leaderless: tr(
    'Ask again in 5 min. If PD then still knows no leader of Region {id}, inspect each of its peers with tikv-ctl. These commands only read.',
  ),
};

/**
 * Returns steps for paused schedulers and leaderless Regions. `leaderless` is one Region without a leader from the
 * dump, which the commands use as an example.
 */
export function dumpSteps(described: Description, leaderless: Region | undefined): Unrendered<NextStep>[] {
  const commandTarget = commandTargetOf(described, []);
  const steps = described.schedulers.paused.map((type) =>
    resumeStep(described, schedulerOf(type)?.name ?? type),
  );
  const isReachable = (id: number) => {
    const store = described.storeById.get(id)?.store;
    return store !== undefined && !isDisconnected(store, described.view.nowMs);
  };
  // The id is 0 if the user described the Region only by its stores. No command accepts that id, so skip such a Region.
  if (leaderless?.id && hasMajority(leaderless, isReachable)) {
    const id = String(leaderless.id);
    steps.unshift({
      title: message(messages.leaderless, { id }),
      ...commandsWithSetup(
        [
          pdCommand(`region ${id}`),
          ...leaderless.peers.flatMap(({ storeId }) => {
            const node = described.storeById.get(storeId)?.node;
            return node?.role === 'tikv' && isReachable(storeId)
              ? tikvCtlCommand(commandTarget, node.id, `raft region -r ${id}`)
              : [];
          }),
        ],
        commandTarget,
      ),
    });
  }
  return steps;
}

/** Returns the first Region of the dump that has a peer on the store and no leader. PD cannot move such a Region. */
export function leaderlessOn({ regions }: Description, storeId: number): Region | undefined {
  for (const region of regions?.all() ?? []) {
    if (region.leader === null && region.peers.some((peer) => peer.storeId === storeId)) return region;
  }
  return undefined;
}

/** Returns the step that resumes a paused scheduler. */
export function resumeStep(described: Description, name: string): Unrendered<NextStep> {
  return {
    title: message(messages.resume, { name }),
    isVital: true,
    ...commandsWithSetup([resumeScheduler(name)], commandTargetOf(described, [])),
  };
}
