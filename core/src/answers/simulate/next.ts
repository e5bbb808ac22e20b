/** Builds the next steps for the state in which a simulation ends. */

import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { repairDelayMs } from '../../model/description/repair-delay';
import type { NextStep } from '../../model/results/next-step';
import { nodesIn } from '../../simulator/simulation/script/script';
import { shellWord } from '../actions/shell';
import { lowSpace, obstacleOf } from '../diagnosis/advice/obstacle';
import { stepsFrom } from '../diagnosis/advice/reached';
import type { Trouble, TroubleObstacle } from '../diagnosis/advice/trouble';
import { canStayDown } from '../judge/losses';
import { type Ending, regionsAtEnd } from './ending';
import { growthLimit, isReached } from './growth';
import { recoveredOf } from './recovery';

const growth = tr('Find out how many stores the growth needs, and when.');

export function nextStepsOf(ending: Ending): readonly Unrendered<NextStep>[] {
  const { cluster, script, last, obstacles, stuck } = ending;
  const { forced = 0, emptied = 0 } = recoveredOf(ending) ?? {};
  const blocked = [...obstacles, ...[...stuck.values()].flat()];
  // The advice distinguishes stores that fail in the simulation from stores that a dump shows as down.
  const stores = cluster.stores.map((one, place) =>
    one.state === 'Down' || one.state === 'Disconnected' ? (script.cluster.stores[place] ?? one) : one,
  );
  const low = lowOnSpace(ending);
  // With all stores up, the plan's growth is a sizing question and not an incident.
  const isGrowth = low.length > 0 && script.writing?.isPlanned === true && last.domains.length === 0;
  const steps = stepsFrom({
    cluster: { ...cluster, stores },
    domains: last.domains.map((domain) => ({
      ...domain,
      nodes: domain.nodes.filter((node) => last.members.includes(node)),
    })),
    service: last.service,
    noQuorum: last.noQuorum,
    // The judge's placement is valid only for one failure, because PD may move copies between two failures.
    canStayDown:
      last.noQuorum > 0 && script.steps.length === 1 ? canStayDown(script.start, last.domains) : [],
    lost: last.lost,
    missing: obstacles.reduce((sum, { regions }) => sum + regions, 0) / regionsAtEnd(ending),
    obstacles: [
      ...blocked.flatMap(({ want }) => obstacleOf(cluster, want)),
      ...lastingFaults(ending),
      ...(isGrowth || low.length === 0 ? [] : lowSpace(cluster, low)),
    ],
    hindsight: { ...hindsightOf(ending), isRecovered: forced + emptied > 0 },
  });
  return isGrowth || isReached(growthLimit(ending), ending) ? [...steps, sizeStep(ending)] : steps;
}

function lastingFaults({ stage, cluster }: Ending): TroubleObstacle[] {
  return stage.faults.lasting.flatMap(({ failure: { how, cut }, nodes }): TroubleObstacle[] => {
    const placed = stage.storesOf(nodes);
    const stores = placed.map(({ node }) => node.id);
    if (how.kind === 'fullDisk') return [{ reason: 'disk-full', stores }, ...lowSpace(cluster, stores)];
    if (cut !== undefined) return [{ reason: 'line-cut', stores }];
    if (how.kind === 'hang' && stores.length > 0) return [{ reason: 'hanging', stores }];
    if (how.kind !== 'slowDisk') return [];
    return [
      {
        reason: placed.some(({ place }) => stage.world.leadersOn(place) > 0) ? 'slow-leaders' : 'slow-store',
        stores,
      },
    ];
  });
}

/** Returns the stores that the writes push past `low-space-ratio` or into their reserve. */
function lowOnSpace({ stage: { writing, world }, cluster }: Ending): string[] {
  if (writing === undefined || writing.writes.record.offered === 0) return [];
  return cluster.stores.flatMap(({ node }, place) =>
    (world.isFull(place) || writing.full.has(node)) && world.alive[place] ? node.id : [],
  );
}

function sizeStep({ cluster, horizonMs }: Ending): Unrendered<NextStep> {
  const days = Math.ceil(horizonMs / 86_400_000);
  return {
    title: message(growth),
    commands: [`regionwise size ${shellWord(cluster.path)} --horizon ${days}d`],
  };
}

/** Returns what planning could have avoided, if all failures have ended: the lost quorums and the copies that PD made. */
function hindsightOf({ cluster, stage, worst, healsMs }: Ending): Pick<Trouble, 'away' | 'together'> {
  if (healsMs === undefined) return {};
  const stores = nodesIn(worst.domains).flatMap(({ id, role }) => (role === 'tikv' ? [id] : []));
  const away = { forMs: stage.faults.longestMs, downMs: repairDelayMs(cluster) };
  return { together: worst.noQuorum > 0 ? stores : [], ...(stage.ledger.made.length > 0 ? { away } : {}) };
}
