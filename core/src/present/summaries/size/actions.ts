/** Lists the actions of `size`: what to check first, the recommended option with its alternatives, and what to state. */

import { newLocationsText } from '../../../answers/size/order';
import { dueReplacement } from '../../../answers/size/verdict/out-of-service';
import {
  type Language,
  type Message,
  message,
  render,
  tr,
  type Wording,
} from '../../../base/messages/message';
import { asClause, paragraph } from '../../../base/messages/punctuation';
import { chosenRemedy, type Remedy, shownRemedies } from '../../../model/results/remedy';
import type { Measurement, SizeResult } from '../../../model/results/size-result';
import { countedName } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import {
  commandForSameCluster,
  type SummaryOptions,
  sampleSteps,
  statementsOf,
  stepStatements,
} from '../parts';
import { remedyNote, remedyPrice, savingSteps } from '../remedies';
import { hasSchedule, ordersTable } from '../size-orders';

const messages = {
  sentence: tr('{due}.'),
  placed: tr('{title}: {places}.'),
  instead: tr('Instead, you could {action}.'),
  orElse: tr('Or {action}.'),
  lasts: tr('That is enough {until}.'),
  costs: tr('That costs {price}.'),
  costsAndLasts: tr('That costs {price}, and is enough {until}.'),
  memoryFirst: tr('Add memory, lower the caches, or move a process.'),
  stateDisks: tr('To check the disks, set {keys} in the plan file.'),
  stateWorkload: tr('Give your workload, to see how many nodes it needs:'),
  stateQps: tr('To check the CPU, give the peak QPS with --qps, or set workload.qps in the plan file.'),
  orMore: tr('Add {count} {name}, or {all} if those out of service do not return.'),
  add: tr('Add {count} {name}.'),
  addAt: tr('Add {count} {name}: {places}.'),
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
    // If removing the other files is enough, nothing else has to be looked for.
    ...action('check-disks', 'disks', !diskContents?.withoutOtherFiles?.isEnough && diskContents?.unseen),
    ...optionStatements(result, language),
    ...(saving ? stepStatements('saving', savingSteps(saving, result, options)) : untriedActions(result)),
    ...(doubtsOf(result).length > 0
      ? stepStatements('sample-rows', sampleSteps(result.measureNext, language))
      : []),
    ...missingFacts(result, options),
  ];
}

function action(
  id: string,
  topic: Statement['topic'],
  text: Wording | false | undefined,
  keys?: readonly string[],
) {
  return statementsOf({ id, topic, part: 'todo', rank: 'main', step: keys && { commands: [], keys } }, text);
}

/** Returns the measurements of the components that may need more nodes than they have or are ordered, the best first. */
export function doubtsOf({ needs, measureNext }: Pick<SizeResult, 'needs' | 'measureNext'>): Measurement[] {
  return measureNext.filter(({ component, before }) =>
    needs.some((need) => need.component === component && before.high > Math.max(need.present, before.mid)),
  );
}

/** Returns the recommended option as an action, and the others as its alternatives. */
function optionStatements(result: SizeResult, language: Language): Statement[] {
  const { purchases = [] } = result.additions.length > 0 ? (chosenRemedy(result) ?? {}) : {};
  const table = purchases.length > 1 && hasSchedule(purchases) && ordersTable(purchases, result, language);
  return shownRemedies(result).map((remedy, index) => ({
    id: 'option',
    topic: `option:${remedy.kind}`,
    part: 'todo',
    // Giving up safety is no advice, so it is offered only if nothing else is.
    rank: index > 0 && remedy.givesUpSafety ? 'detail' : 'main',
    isAlternative: index > 0,
    text: optionText(remedy, index, result, language),
    table: index === 0 && table ? () => table : undefined,
  }));
}

function optionText(remedy: Remedy, index: number, result: SizeResult, language: Language): Message {
  const { kind, title, purchases, until, untilMonth, remains } = remedy;
  const [{ places = undefined } = {}, laterPurchase] = purchases;
  const isPlainOrder = kind === 'nodes' && remedy.changes.length === 1 && remains.length === 0;
  const price = remedyPrice(remedy, result.currency ?? 'USD', language);
  // Without growth or within eight years, there is no date to name.
  const hasDate = untilMonth !== null;
  const terms = price ? (hasDate ? messages.costsAndLasts : messages.costs) : hasDate && messages.lasts;
  const ownAction =
    index > 0 && message(index === 1 ? messages.instead : messages.orElse, { action: asClause(title) });
  const placed = isPlainOrder && places && !laterPurchase && message(messages.placed, { title, places });
  return paragraph([
    ownAction || placed || message(messages.sentence, { due: title }),
    terms ? message(terms, { price: price ?? '', until }) : '',
    isPlainOrder ? '' : remedyNote(remedy, language),
  ]);
}

/** Returns the actions for a shortage that has no option, and for nodes that are out of service. */
function untriedActions({
  needs,
  additions,
  outcome,
  remedies,
  costsQuorum,
  today,
}: SizeResult): Statement[] {
  // The reason already says to change the placement rules first.
  if (costsQuorum) return [];
  const lacksMemory =
    outcome.conditions.some(({ what, status }) => what === 'memory' && status === 'failed') &&
    !needs.some(({ short, because }) => short && because === 'memory');
  const orders = needs
    .filter(({ short, outOfService }) => short !== null && (remedies.length === 0 || outOfService))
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
    ...action('memory', 'memory', lacksMemory && remedies.length === 0 && message(messages.memoryFirst)),
    ...orders,
    ...action('replace', 'states', due && message(messages.sentence, { due })),
  ];
}

/** Asks for the workload or for the size of the disks, if the answer lacks them. */
function missingFacts(result: SizeResult, options: SummaryOptions): Statement[] {
  const { needs, outcome } = result;
  // Monitoring needs its disk with or without a workload.
  const hasLoad = needs.some(
    ({ component, because }) => component !== 'monitoring' && because !== null && because !== 'failures',
  );
  const missingKeys = outcome.conditions.find(({ what }) => what === 'nodes')?.rests ?? [];
  const disks = outcome.conditions.find(({ what, status }) => what === 'disks' && status === 'unknown');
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
      disks && message(messages.stateDisks, { keys: disks.rests.join(', ') }),
      disks?.rests,
    ),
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
