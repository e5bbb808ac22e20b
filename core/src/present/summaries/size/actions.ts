/** Lists the actions of `size`: what to check first, the recommended option with its alternatives, and what to state. */

import { newLocationsText } from '../../../answers/size/order';
import { dueReplacement } from '../../../answers/size/verdict/out-of-service';
import { message, render, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { hasRemedy } from '../../../model/results/remedy';
import type { SizeResult } from '../../../model/results/size-result';
import { countedName } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import {
  commandForSameCluster,
  type SummaryOptions,
  sampleSteps,
  statementsOf,
  stepStatements,
} from '../parts';
import { savingSteps } from '../remedies';
import { doubtsOf } from './assumed';
import { action, sentenceOf } from './heads';
import { optionStatements } from './options';
import { isFailureHeadline, lacksComputeLoad, lacksServers } from './reason';

const messages = {
  memoryFirst: tr('Add memory, shrink the caches, or move a process to another machine.'),
  stateDisks: tr('To check the disks, set {keys} in the plan file.'),
  stateHardware: tr('To check the nodes, set {keys} in the plan file.'),
  stateAnalytics: tr(
    'To size TiFlash, describe its queries in workload.analytics, or set observed.tiflashCpu to its measured CPU.',
  ),
  stateComputeCpu: tr(
    'Measure the peak CPU use of the Compute Nodes, and set observed.tiflashCpu. If they do not run yet, describe the queries in workload.analytics.',
  ),
  updateQps: tr(
    'Set workload.qps to the measured QPS, and run the command again. Until then, the table is for the lower QPS in the plan file.',
  ),
  listServers: tr(
    'Import the output of `SELECT * FROM information_schema.cluster_info` too, or add the TiDB servers to the topology.',
  ),
  seeFailures: tr('See which losses the cluster does not withstand, and how to fix that:'),
  stateWorkload: tr('Give your workload, to see how many nodes it needs:'),
  stateQps: tr(
    'To check the CPU,<cli> give the peak QPS with --qps, or</cli> set workload.qps in the plan file.',
  ),
  orMore: tr('Add {count} {name}, or {all} if those out of service do not return.'),
  add: tr('Add {count} {name}.'),
  addAt: tr('Add {count} {name}, placed as follows: {places}.'),
  inAll: tr('{name} in all'),
};

const workloadKeys = ['workload.data', 'workload.qps'];

export function actionStatements(result: SizeResult, options: SummaryOptions): Statement[] {
  const { cure, saving, diskContents } = result;
  const { language } = options;
  const [findFiles] = diskContents?.otherFiles === 'large' ? diskContents.next : [];
  return [
    ...stepStatements('cure', cure ? [cure] : []),
    ...stepStatements('find-files', findFiles ? [findFiles] : []),
    // Only a setting that enlarges the data suggests that there is more space to free.
    ...statementsOf(
      {
        id: 'check-disks',
        topic: 'disks',
        part: 'todo',
        rank: diskContents?.settings.length ? 'main' : 'detail',
      },
      // If removing the other files is enough, nothing else has to be looked for.
      !diskContents?.withoutOtherFiles?.isEnough && diskContents?.unseen,
    ),
    ...optionStatements(result, language),
    ...(saving ? stepStatements('saving', savingSteps(saving, result, options)) : untriedActions(result)),
    ...failureSteps(result, options),
    // A sample settles the compression, which only a size from another database needs.
    ...(['innodbSize', 'exportSize'].includes(result.dataUnit.kind) && doubtsOf(result).length > 0
      ? stepStatements('sample-rows', sampleSteps(result.measureNext, language))
      : []),
    ...missingFacts(result, options),
  ];
}

/** Returns the actions for a shortage that has no option, and for nodes that are out of service. */
function untriedActions(result: SizeResult): Statement[] {
  const { needs, additions, outcome, costsQuorum, today } = result;
  // The reason already says to change the placement rules first.
  if (costsQuorum) return [];
  const lacksMemory =
    outcome.conditions.some(({ what, status }) => what === 'memory' && status === 'failed') &&
    !needs.some(({ short, because }) => short && because === 'memory');
  const isAdvised = () => hasRemedy(result) || result.memoryByProcess.some(({ advice }) => advice);
  const orders = needs
    .filter(({ short, outOfService }) => short !== null && (!hasRemedy(result) || outOfService))
    .flatMap((need) => {
      const { component, count, present, outOfService } = need;
      const places = newLocationsText(need);
      const isInSteps = additions.filter((one) => one.component === component).length > 1;
      const name = countedName(component, count.mid - present);
      const args = {
        count: count.mid - present,
        name: isInSteps ? message(messages.inAll, { name }) : name,
        places,
      };
      // `args.count` assumes that the nodes out of service return, and `all` assumes that they do not.
      const text = outOfService
        ? message(messages.orMore, { ...args, all: args.count + outOfService.count })
        : message(places === '' ? messages.add : messages.addAt, args);
      return action('order', `count:${component}`, text);
    });
  const due = dueReplacement(
    needs.filter(({ short }) => short === null),
    today,
  )?.sentence;
  return [
    ...action('memory', 'memory', lacksMemory && !isAdvised() && message(messages.memoryFirst)),
    ...orders,
    ...action('replace', 'states', sentenceOf(due)),
  ];
}

/** Points to `survive` if a failure gives the headline, and neither a fix nor an option is known to help. */
function failureSteps(result: SizeResult, options: SummaryOptions): Statement[] {
  if (!isFailureHeadline(result) || result.cure || hasRemedy(result)) return [];
  const title = render(message(messages.seeFailures), options.language);
  return stepStatements('see-failures', [
    { title, commands: [commandForSameCluster(result, options, 'survive')] },
  ]);
}

/** Returns the condition of the disks if it lacks their size. */
export function unknownDisksOf({ outcome }: SizeResult) {
  return outcome.conditions.find(
    ({ what, status, rests }) => what === 'disks' && status === 'unknown' && rests.length > 0,
  );
}

/** Asks for the workload or for the hardware, if the answer lacks them. */
function missingFacts(result: SizeResult, options: SummaryOptions): Statement[] {
  const { needs, outcome } = result;
  // Monitoring needs its disk with or without a workload.
  const hasLoad = needs.some(
    ({ component, because }) => component !== 'monitoring' && because !== null && because !== 'failures',
  );
  const missingKeys = outcome.conditions.find(({ what }) => what === 'nodes')?.rests ?? [];
  const disks = unknownDisksOf(result);
  const speed = outcome.conditions.find(({ what }) => what === 'disk-speed' && what === outcome.decidedBy);
  const hardwareKeys = (speed?.rests ?? missingKeys).filter(
    (key) => key.startsWith('hardware.') && !disks?.rests.includes(key),
  );
  const lacksHardware = !result.holdings && outcome.status === 'unknown' && hardwareKeys.length > 0;
  const lacksWorkload = !hasLoad && workloadKeys.every((key) => missingKeys.includes(key));
  const example = '--data 2TB --qps 20k --growth 30%'.split(' ');
  const step = {
    title: render(message(messages.stateWorkload), options.language),
    commands: [commandForSameCluster(result, options, 'size', ...example)],
    keys: workloadKeys,
  };
  return [
    ...action(
      'state-disks',
      'hardware',
      disks && message(messages.stateDisks, { keys: listOf(disks.rests) }),
      disks?.rests,
    ),
    ...action(
      'state-hardware',
      'hardware:cpu',
      lacksHardware && message(messages.stateHardware, { keys: listOf(hardwareKeys) }),
      hardwareKeys,
    ),
    ...action(
      'state-analytics',
      'tiflash-load',
      outcome.decidedBy === 'tiflash-load' &&
        message(lacksComputeLoad(result) ? messages.stateComputeCpu : messages.stateAnalytics),
      ['workload.analytics'],
    ),
    ...action(
      'update-qps',
      'workload',
      outcome.decidedBy === 'query-load' && outcome.status === 'warning' && message(messages.updateQps),
      ['workload.qps'],
    ),
    ...action('list-servers', 'tidb', lacksServers(result) && message(messages.listServers)),
    // The way to state a workload is shown even if other actions are more urgent.
    ...stepStatements('state-workload', lacksWorkload ? [step] : [], 'vital'),
    ...action(
      'state-qps',
      'workload',
      !lacksWorkload &&
        outcome.decidedBy === 'query-load' &&
        missingKeys.includes('workload.qps') &&
        message(messages.stateQps),
      ['workload.qps'],
    ),
  ];
}
