import { type Language, render } from '../../../base/messages/message';
import type { NextStep } from '../../../model/results/next-step';
import { type Case, sceneOf } from './advice';
import { diskFull } from './cases/disk-full';
import { failoverRoom } from './cases/failover-room';
import { oneByOne } from './cases/one-by-one';
import { partialFailures } from './cases/partial-failures';
import { pdMajority } from './cases/pd-majority';
import { pdRebuild } from './cases/pd-rebuild';
import { pdSpare } from './cases/pd-spare';
import { plannedWork } from './cases/planned-work';
import { quorums } from './cases/quorums';
import { removingStuck } from './cases/removing-stuck';
import { replacement } from './cases/replacement';
import { room } from './cases/room';
import { schedulers } from './cases/schedulers';
import { settings } from './cases/settings';
import { slowStores } from './cases/slow-stores';
import { stoppedRecovery } from './cases/stopped-recovery';
import { storesBack } from './cases/stores-back';
import { tidb } from './cases/tidb';
import { tiflashReplicas } from './cases/tiflash-replicas';
import { unsafeRecovery } from './cases/unsafe-recovery';
import { joinedObstacles } from './joined-obstacles';
import type { Trouble } from './trouble';

/** In the order of doing: first what serves, then what makes it safe again. */
const cases: readonly Case[] = [
  oneByOne,
  plannedWork,
  partialFailures,
  pdMajority,
  pdRebuild,
  quorums,
  unsafeRecovery,
  stoppedRecovery,
  tidb,
  pdSpare,
  settings,
  schedulers,
  slowStores,
  storesBack,
  diskFull,
  room,
  failoverRoom,
  tiflashReplicas,
  removingStuck,
  replacement,
];

/** What to do now, in order; nothing where nothing is wrong. */
export function nextSteps(trouble: Trouble, language: Language): readonly NextStep[] {
  const scene = sceneOf({ ...trouble, obstacles: joinedObstacles(trouble) }, language);
  return cases
    .flatMap((one) => one(scene))
    .map(({ title, commands, unless }) => ({
      title: render(title, language),
      commands,
      ...(unless === undefined ? {} : { unless: render(unless, language) }),
    }));
}
