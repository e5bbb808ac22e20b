/**
 * Finds what an earlier job may have left in the cluster: evictions, a pause of TiDB Operator, and a raised
 * `max-store-down-time`. Each may be deliberate, so the waves leave it, and a step outside them offers to undo it.
 */

import { message, type Template, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printDuration } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import { pdCtlOf } from '../../actions/pd-ctl';
import { setDownTime } from '../../actions/planned-stop/down-time';
import { evictedStoresOf } from '../../actions/planned-stop/names';
import { nodeNames } from '../machines';
import { pausedObjects, resumeCaution, resumeCommands } from '../steps/paused-operator';
import { writtenDownTimeMs } from '../work';
import type { SideStep, StopObstacle } from './obstacle';

const messages = {
  evicted: tr('the leaders of {names} are already evicted'),
  severalEvicted: tr('the leaders of {count} stores are already evicted'),
  suspect: tr(
    'Somebody has evicted the leaders of {names}. That may be left over from unfinished maintenance, or may point to a failing disk.',
  ),
  unknownStores: tr('the files do not name the store whose leaders PD evicts'),
  noRestart: tr('TiDB Operator would not start the Pod again, because it is paused'),
  paused: tr(
    'TiDB Operator is paused, so it would move no leaders, and would not start a stopped Pod again.',
  ),
};

const steps = {
  evictionStays: tr('These steps do not end the eviction of leaders from {names}.'),
  evictionEnds: tr(
    'TiDB Operator 2 ends the eviction of {names} when it restarts the Pod, so add it again if you need it.',
  ),
  endEviction: tr(
    'If the eviction is left over from earlier maintenance, end it once the store has caught up:',
  ),
  listEvicted: tr('Save this output as evict-leader.json beside the other output of pd-ctl, and ask again.'),
  downTime: tr(
    'PD’s max-store-down-time is {value}, but the files say {written}. The higher value delays every repair. If it is left over from earlier maintenance, set it back after your work:',
  ),
  pause: tr(
    'TiDB Operator is paused already, so it replaces no failed Pod. If an earlier job left that, resume it after the work.',
  ),
  resume: tr('Resume TiDB Operator first, and ask again.'),
};

function resuming(described: Description, title: Template): SideStep {
  return {
    title: paragraph([message(title), resumeCaution(described) ?? []].flat()),
    commands: (access) => resumeCommands(described, access),
  };
}

/** Returns the leftovers that bear on a stop of these nodes. */
export function leftoverObstaclesOf(described: Description, nodes: readonly Node[]): StopObstacle[] {
  const evicted = evictedStoresOf(described);
  const obstacles: (StopObstacle | false)[] = [
    // Each controller of TiDB Operator 2 stops at CondClusterIsPaused. Version 1 leaves the Pods to StatefulSets.
    described.kind === 'operator-v2' &&
      pausedObjects(described).length > 0 && {
        what: 'operator',
        status: 'failed',
        why: message(messages.noRestart),
        harm: message(messages.paused),
        cure: resuming(described, steps.resume),
      },
    described.schedulers.withUnknownStores.includes('evict-leader') && {
      what: 'evictions',
      status: 'unknown',
      why: message(messages.unknownStores),
      cure: {
        title: message(steps.listEvicted),
        commands: (access) => [pdCtlOf(access)('scheduler config evict-leader-scheduler')],
      },
    },
    evicted.length > 0 &&
      nodes.some(({ role }) => role === 'tikv') && {
        what: 'evictions',
        status: 'warning',
        why: message(evicted.length === 1 ? messages.evicted : messages.severalEvicted, {
          names: nodeNames(evicted.map(({ node }) => node)),
          count: evicted.length,
        }),
        harm: message(messages.suspect, { names: nodeNames(evicted.map(({ node }) => node)) }),
      },
  ];
  return obstacles.flatMap((one) => one || []);
}

/** Returns the steps that would undo the leftovers. The waves stop the nodes in `stopped`. */
export function leftoverSteps(described: Description, stopped: readonly Node[]): SideStep[] {
  const evicted = evictedStoresOf(described);
  const isV2 = described.kind === 'operator-v2';
  const restarted = isV2 ? evicted.filter(({ node }) => stopped.includes(node)) : [];
  const staying = evicted.filter((one) => !restarted.includes(one));
  const valueMs = described.view.config.schedule.maxStoreDownMs;
  const writtenMs = writtenDownTimeMs(described);
  const all: (SideStep | false)[] = [
    restarted.length > 0 && {
      title: message(steps.evictionEnds, { names: nodeNames(restarted.map(({ node }) => node)) }),
    },
    staying.length > 0 && {
      title: paragraph([
        message(steps.evictionStays, { names: nodeNames(staying.map(({ node }) => node)) }),
        message(steps.endEviction),
      ]),
      commands: (access) =>
        staying.map(({ store }) => pdCtlOf(access)(`scheduler remove evict-leader-scheduler-${store.id}`)),
    },
    valueMs > writtenMs && {
      title: message(steps.downTime, {
        value: printDuration(valueMs, 'exact'),
        written: printDuration(writtenMs, 'exact'),
      }),
      commands: (access) => [pdCtlOf(access)(setDownTime(writtenMs))],
    },
    !isV2 && pausedObjects(described).length > 0 && resuming(described, steps.pause),
  ];
  return all.flatMap((one) => one || []);
}
