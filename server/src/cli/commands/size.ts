import { message, nearest, tr, translate } from '#core/base';
import { sizeWithChips } from '#core/commands';
import { size as sizeFiles } from '#core/index';
import { sizeSummary } from '#core/present';
import { purchaseRequest } from '../../report/purchase-request';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { allFlag, clusterFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { words } from '../messages';
import { derivationText } from '../output/derivation-text';
import { printAnswer } from '../output/print-answer';
import { printWarnings } from '../output/warnings';
import { horizonFlag, horizonOf } from '../time-flag';

const messages = {
  noFigure: tr('no figure "{name}"{near}'),
  near: tr('. Did you mean {near}?'),
} as const;

/** `regionwise size` compares the resources that a workload needs with the resources of a cluster. */
export const size: Command = {
  name: 'size',
  operands: 'PATH…',
  about: tr('calculate how many machines the plan needs, and what limits them'),
  examples: [
    {
      line: 'regionwise size topology.yaml',
      about: tr('with topology.plan.yaml next to it'),
    },
    {
      line: 'regionwise size topology.yaml --horizon 3y',
      about: tr('for three years of growth'),
    },
    {
      line: 'regionwise size topology.yaml --format markdown',
      about: tr('as a purchase request'),
    },
    {
      line: 'regionwise size topology.yaml --explain storage.provisioned',
      about: tr('how a figure is calculated'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    horizonFlag,
    {
      name: 'explain',
      type: 'text',
      placeholder: 'FIGURE',
      about: tr('show how one figure is calculated'),
    },
    allFlag,
    clusterFlag,
    stateFlag,
    clusterVersionFlag,
  ],
  exits: {
    clean: tr('success'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { flags, language, terminal } = call;
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  if (call.paths.length === 0) return refuse(message(words.noPaths, { command: 'size' }));
  const horizon = horizonOf(call);
  if (isRefusal(horizon)) return horizon;
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const options = {
    language,
    today: terminal.today(),
    ...versions,
    horizon,
    cluster: flags.text('cluster'),
  };
  const name = flags.text('explain');
  if (flags.text('format') === 'markdown' && name === undefined) {
    const sized = sizeWithChips(input.files, options);
    if (!sized.ok) return refuse(sized.problem);
    printWarnings(sized.result, call);
    terminal.out(purchaseRequest(sized.result, sized.result.chips, language));
    return exitCode.clean;
  }
  const answer = sizeFiles(input.files, options);
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  if (name !== undefined) {
    printWarnings(result, call);
    // A bare component name such as `tikv` is short for `tikv.count`.
    const wanted = [name, `${name}.count`].map((one) => one.toLowerCase());
    const figures = result.figures.filter((figure) => wanted.includes(figure.name.toLowerCase()));
    if (figures.length === 0)
      return noFigure(
        name,
        result.figures.map((figure) => figure.name),
        call,
      );
    terminal.out(derivationText(figures, call));
    return exitCode.clean;
  }
  printAnswer(call, result, sizeSummary);
  return exitCode.clean;
}

function noFigure(name: string, names: readonly string[], { language }: Call): Refusal {
  const family = [...new Set(names)].filter(
    (one) => one.startsWith(`${name.toLowerCase()}.`) && !one.includes('@'),
  );
  const near = family.length > 0 ? family.slice(0, 4).join(', ') : nearest(name, names);
  const hint = near === undefined ? '' : translate(messages.near, language).replace('{near}', near);
  return refuse(message(messages.noFigure, { name, near: hint }));
}
