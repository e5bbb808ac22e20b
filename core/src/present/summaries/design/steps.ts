/** Lists the actions of `design`: write one design, with a cheaper and a safer one as alternatives, and deploy it. */

import { shellWord } from '../../../answers/actions/shell';
import {
  formatIn,
  type Language,
  type Message,
  message,
  type Template,
  tr,
  type Wording,
} from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printMostShare, printShare } from '../../../base/units/print';
import { costDifference, type Design, type DesignResult } from '../../../model/results/design-result';
import { type Component, resourceNames } from '../../../model/results/resource';
import { componentNames } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { type SummaryOptions, sampleSteps, statementsOf, stepStatements } from '../parts';
import { designTitle, differencesOf } from './comparison';
import { startsTooFull, storeCountOf } from './disks';
import { poolStep } from './pools';

const messages = {
  write: tr('Write this design into the folder “cluster”:'),
  accept: tr('If you accept the risk, write this design into the folder “cluster”:'),
  check: tr('Put your own addresses and names into the files in “{folder}”, and check them:'),
  checkNamed: tr(
    'The design “{name}” is now in the folder “{folder}”. Put your own addresses and names into its files, and check them:',
  ),
  change: tr('Give the new nodes in “{folder}” their real addresses, and plan the steps:'),
  noRisk: tr('To avoid the risk, leave out `--choose`, and you get the recommended design.'),
  has: tr('It has {nodes}.'),
  hasAndMore: tr('It has {nodes}, and costs {amount} more.'),
  hasAndLess: tr('It has {nodes}, and costs {amount} less.'),
  relax: tr('Change a requirement, and run `design` again.'),
  solve: tr('Solve that problem or change a requirement, and run `design` again.'),
  removeRisk: tr('To remove the risk, relax a limit in the plan file.'),
  cheaper: tr('To pay {amount} less, use `--choose {name}`.'),
  noRoom: tr('It has {count} TiKV instead of {own}, and no room to rebuild a lost store.'),
  roomUpTo: tr(
    'It has {count} TiKV instead of {own}. Their disks start about {fill} full, and once they pass {share}, there is no room to rebuild a lost store.',
  ),
  secondFailure: tr('Without a rebuild, a second failure can stop service.'),
  noMargin: tr(
    'It has {nodes}. If your data or load is larger than estimated, {name} then runs short of {resource}.',
  ),
  unfit: tr('It has {nodes}, and some of its machines are not for production.'),
  neverRebuilds: tr('With so few TiKV, PD never rebuilds a lost store.'),
  twoMachines: tr('To survive the loss of any two machines, use `--choose safer`.'),
  wider: tr('To survive the loss of a {level:term}, use `--choose safer`.'),
  five: tr('It has {replicas} replicas, and costs {amount} more.'),
  spread: tr('It costs {amount} more, and its writes wait for another {level:term}.'),
  spreadFree: tr('It costs no more, but its writes wait for another {level:term}.'),
};

export interface DesignSummaryOptions extends SummaryOptions {
  /** The command-line arguments that repeat this design request. */
  readonly input: readonly string[];
  /** The folder that the files were written to. Undefined if none were written. */
  readonly output?: string | undefined;
  /** The path of the existing topology that the design extends, as given with `--from`. */
  readonly from?: string | undefined;
}

function action(id: string, text: Wording, ...words: readonly string[]): Statement {
  const commands = [['regionwise', ...words].map(shellWord).join(' ')];
  return {
    id,
    topic: `step:${id}`,
    part: 'todo',
    rank: 'main',
    text,
    step: words.length > 0 ? { commands } : undefined,
  };
}

const asAlternative = (statement: Statement): Statement => ({ ...statement, isAlternative: true });

/** Returns the changes to the requirements that would allow a design. */
export function relaxingSteps(instead: readonly string[]): Statement[] {
  const options = instead.flatMap((text, index) =>
    statementsOf(
      {
        id: 'instead',
        topic: `option:${index}`,
        part: 'todo',
        rank: index < 3 ? 'vital' : 'main',
        isAlternative: true,
      },
      text,
    ),
  );
  return [action('relax', message(options.length === 0 ? messages.solve : messages.relax)), ...options];
}

/** Returns the actions for the shown `design`. `remarks` has one statement for each kind of remark. */
export function designSteps(
  result: DesignResult,
  design: Design,
  remarks: readonly Statement[],
  options: DesignSummaryOptions,
): Statement[] {
  const { language, output } = options;
  if (!design.nodes.some(({ added }) => added > 0)) return [];
  const steps = remarks.filter(({ part, rank }) => part === 'todo' && rank !== 'detail');
  const measurable = result.guesses.filter(({ commands }) => commands && output === undefined);
  const kind = (wanted: string) => steps.filter(({ id }) => id === wanted);
  const own =
    output === undefined
      ? writingSteps(result, design, steps, options)
      : writtenSteps(result, design, output, options);
  const unoffered = own.some(({ id }) => id === 'shared-layout') ? [] : kind('shared-layout');
  return [
    ...kind('check-speed'),
    ...own,
    ...unoffered.map((one) => asAlternative({ ...one, rank: 'detail' })),
    ...(design.pools ? stepStatements('pools', [poolStep(design.pools, language)]) : []),
    ...steps.filter(({ id }) => !['check-speed', 'instead', 'shared-layout'].includes(id)),
    ...stepStatements('sample', sampleSteps(measurable, language), 'detail'),
  ];
}

function writingSteps(
  { designs }: DesignResult,
  design: Design,
  remarks: readonly Statement[],
  options: DesignSummaryOptions,
): Statement[] {
  const command = ['design', ...options.input, '--output', 'cluster'];
  const [instead, shared] = ['instead', 'shared-layout'].map((wanted) =>
    remarks.find(({ id }) => id === wanted),
  );
  if (instead)
    return [
      action('instead', paragraph([message(messages.removeRisk), instead.text])),
      asAlternative(action('write', message(messages.accept), ...command)),
    ];
  const safer = designs.find((one) => one.name === 'safer' && one !== design);
  const offer = cheaperDesign({ designs }, design, options.language);
  // Shared machines still carry the load. The cheapest design may not.
  const cheaper =
    shared ?? (offer && action('cheaper', paragraph([savingText(offer.design, design), offer.drawback])));
  return [
    action('write', message(messages.write), ...command),
    ...(cheaper ? [asAlternative(cheaper)] : []),
    ...(safer ? [asAlternative(action('safer', saferText(safer, design)))] : []),
  ];
}

/** Returns the actions after `--output`, which writes the recommended design unless another one is chosen. */
function writtenSteps(
  result: DesignResult,
  design: Design,
  folder: string,
  { from, language }: DesignSummaryOptions,
): Statement[] {
  const args = { folder, name: designTitle(design, result, formatIn(language)) };
  const next = (forNewCluster: Template) =>
    from === undefined
      ? action('check', message(forNewCluster, args), 'check', folder)
      : action('check', message(messages.change, args), 'change', from, folder);
  const recommended = result.designs.find(({ name }) => name === result.recommended);
  if (recommended === undefined || recommended === design)
    return [
      next(messages.check),
      ...result.instead.slice(0, 1).map((text) => asAlternative(action('instead', text))),
    ];
  const extra = recommended.costPerMonth - design.costPerMonth;
  const difference = message(
    extra === 0 ? messages.has : extra > 0 ? messages.hasAndMore : messages.hasAndLess,
    {
      nodes: differencesOf(recommended, design, language),
      amount: costDifference(recommended, design),
    },
  );
  const isRiskier = design.risks.length > recommended.risks.length;
  const cure = action('recommended', paragraph([message(messages.noRisk), difference]));
  return [next(messages.checkNamed), ...(isRiskier ? [asAlternative(cure)] : [])];
}

const savingText = (cheaper: Design, design: Design) =>
  message(messages.cheaper, { amount: costDifference(cheaper, design), name: cheaper.name });

export interface CheaperDesign {
  readonly design: Design;
  /** The sentences on what it has, and what it gives up. */
  readonly drawback: Message;
}

/** Returns the one cheaper design that is offered beside `design`. That with fewer stores still carries the load. */
export function cheaperDesign(
  { designs }: Pick<DesignResult, 'designs'>,
  design: Design,
  language: Language,
): CheaperDesign | undefined {
  const [fewer, cheapest] = ['fewer-stores', 'cheapest'].map((wanted) =>
    designs.find(({ name, costPerMonth }) => name === wanted && costPerMonth < design.costPerMonth),
  );
  if (fewer) return { design: fewer, drawback: fewerStoresText(fewer, design) };
  return cheapest && { design: cheapest, drawback: cheapestText(cheapest, design, language) };
}

function fewerStoresText(fewer: Design, design: Design): Message {
  const maxFill = startsTooFull(fewer) ? undefined : fewer.repair?.maxFill;
  return paragraph([
    message(maxFill ? messages.roomUpTo : messages.noRoom, {
      count: storeCountOf(fewer),
      own: storeCountOf(design),
      fill: printShare(fewer.disks?.fill ?? 0, 'rough'),
      share: printMostShare(maxFill ?? 0),
    }),
    message(messages.secondFailure),
  ]);
}

function cheapestText(cheapest: Design, design: Design, language: Language): Message {
  const nodes = differencesOf(cheapest, design, language);
  const countIn = (one: Design, wanted: Component) =>
    one.nodes.find(({ component }) => component === wanted)?.count ?? 0;
  // The saving has its price in a component of which there are fewer nodes.
  const shortage =
    cheapest.shortages.find(({ component }) => countIn(cheapest, component) < countIn(design, component)) ??
    cheapest.shortages[0];
  const drawback =
    design.isForProduction && !cheapest.isForProduction
      ? message(messages.unfit, { nodes })
      : shortage
        ? message(messages.noMargin, {
            nodes,
            name: componentNames[shortage.component],
            resource: message(resourceNames[shortage.resource]),
          })
        : message(messages.has, { nodes });
  const losesRepair = cheapest.repair?.machine === 'blocked' && design.repair?.machine !== 'blocked';
  return paragraph([drawback, losesRepair ? message(messages.neverRebuilds) : '']);
}

function saferText(safer: Design, design: Design): Wording {
  const args = { level: safer.survives, replicas: safer.replicas, amount: costDifference(safer, design) };
  const templates =
    safer.survives === design.survives
      ? [messages.twoMachines, messages.five]
      : [messages.wider, safer.costPerMonth > design.costPerMonth ? messages.spread : messages.spreadFree];
  return paragraph(templates.map((template) => message(template, args)));
}
