import { message, nearest, toEnd, tr, translate, withFields } from '#core/base';
import {
  type DeployedVersion,
  metGoalOf,
  openToday,
  openWithFlags,
  pendingOrder,
  sizeLazily,
} from '#core/commands';
import { chosenRemedy, remedyKinds } from '#core/model';
import { sizeSummary } from '#core/present';
import { purchaseRequest } from '../../report/purchase-request';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { readFiles } from '../files/read';
import { allFlag, clusterFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { readInput, whole } from '../input';
import { derivationText } from '../output/derivation-text';
import { printAnswer } from '../output/print-answer';
import { printWarnings } from '../output/warnings';
import { outcomeLine } from '../text/outcome';
import { horizonFlag, readHorizonFlag, todayFlag } from '../time-flag';
import { readWorkloadFlags, workloadFlags } from '../workload-flags';

const messages = {
  chooseWithoutRequest: tr('--choose says which option to request. Add --format markdown.'),
  deployedWithoutRequest: tr('--deployed says what has been bought already. Add --format markdown.'),
  noRemedy: tr('This cluster has no option of the kind {kind}. Leave out --choose.'),
  otherRemedy: tr('This cluster has no option of the kind {kind}. It has these: {kinds}.'),
  noFigure: tr('no figure "{name}"{near}'),
  didYouMean: tr('. Did you mean {near}?'),
} as const;

/** `regionwise size` compares the resources that a workload needs with the resources of a cluster. */
export const size: CliCommand = {
  name: 'size',
  operands: 'PATH…',
  about: tr('calculate how many machines the workload needs, and what limits them'),
  examples: [
    {
      line: 'regionwise size topology.yaml',
      about: tr('with topology.plan.yaml next to it'),
    },
    {
      line: 'regionwise size topology.yaml --data 2TB --qps 20k --growth 30%',
      about: tr('without a plan file'),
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
    ...workloadFlags,
    horizonFlag,
    todayFlag,
    {
      name: 'explain',
      type: 'text',
      placeholder: 'FIGURE',
      about: tr('show how one figure is calculated'),
    },
    {
      name: 'choose',
      type: 'text',
      values: remedyKinds,
      placeholder: 'KIND',
      about: tr('the option in the purchase request: setting, nodes, machines or objective'),
    },
    {
      name: 'deployed',
      type: 'text',
      placeholder: 'PATH',
      about: tr(
        'the deployed version, whose machines the purchase request leaves out; by default, git’s HEAD',
      ),
    },
    allFlag,
    {
      name: 'brief',
      type: 'switch',
      about: tr('in JSON, leave `figures` empty, which is most of the output'),
    },
    clusterFlag,
    stateFlag,
    clusterVersionFlag,
  ],
  exits: {
    clean: tr('success'),
  },
  failsOn: () => 'never',
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, language, terminal } = call;
  const horizon = readHorizonFlag(call);
  if (isRefusal(horizon)) return horizon;
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  // The flags of the workload include those of `--set`.
  const { set: _, ...shared } = input.options;
  const options = { ...shared, horizon, flags: readWorkloadFlags(flags) };
  const isSummary = (flags.text('format') ?? 'text') === 'text' && !flags.has('explain');
  // A figure is a named number of the sizing result, such as `storage.provisioned`.
  const figureName = flags.text('explain');
  const isRequest = flags.text('format') === 'markdown' && figureName === undefined;
  const kind = remedyKinds.find((one) => one === flags.text('choose'));
  if (kind !== undefined && !isRequest) return refuse(message(messages.chooseWithoutRequest));
  if (flags.has('deployed') && !isRequest) return refuse(message(messages.deployedWithoutRequest));
  const answer = sizeLazily(input.files, {
    ...options,
    // The recommended option may change the headline, so the early one does not stay on the screen.
    ...(isSummary &&
      terminal.showMeanwhile && {
        onStep: (_, preview) =>
          preview && terminal.showMeanwhile?.(`${outcomeLine(preview.outcome, call.style)} …`),
      }),
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  const ending = { mark: result.outcome.status };
  if (isRequest) {
    const deployed = await readDeployed(call);
    if (isRefusal(deployed)) return deployed;
    // Pasted output opens as no cluster here. It shows what runs, so it has no pending order.
    const opened = openWithFlags(input.files, options, options.flags);
    const pending = opened.ok ? toEnd(pendingOrder(opened.result, deployed, kind, options)) : undefined;
    if (kind !== undefined && pending?.remedy.kind !== kind && chosenRemedy(result, kind) === undefined)
      return refuse(
        message(result.remedies.length > 0 ? messages.otherRemedy : messages.noRemedy, {
          kind,
          kinds: result.remedies.map((one) => one.kind).join(', '),
        }),
      );
    printWarnings(result, call);
    const metGoal = opened.ok ? metGoalOf(pending?.today ?? opened.result, language) : undefined;
    terminal.out(purchaseRequest(pending?.size ?? result, language, pending?.remedy ?? kind, metGoal));
    return ending;
  }
  if (figureName !== undefined) {
    printWarnings(result, call);
    // A bare component name such as `tikv` is short for `tikv.count`.
    const wantedNames = [figureName, `${figureName}.count`].map((one) => one.toLowerCase());
    const figures = result.figures.filter((figure) => wantedNames.includes(figure.name.toLowerCase()));
    if (figures.length === 0)
      return refuseUnknownFigure(
        figureName,
        result.figures.map((figure) => figure.name),
        call,
      );
    terminal.out(derivationText(figures, call));
    return ending;
  }
  const isBrief = flags.has('brief') && !isSummary;
  printAnswer(call, isBrief ? withFields(result, { figures: [] }) : result, sizeSummary);
  return ending;
}

/** Reads the version that `--deployed` names. Without the flag, reads the last commit of the first path, if git has one. */
async function readDeployed(call: Call): Promise<DeployedVersion | UsageRefusal | undefined> {
  const named = call.flags.text('deployed');
  const state = call.flags.has('state') ? false : undefined;
  const files = whole(await readFiles([named ?? `HEAD:${call.paths[0]}`], call.terminal, { state }));
  if (isRefusal(files)) return named === undefined ? undefined : files;
  const opened =
    named === undefined
      ? undefined
      : openToday(files, { language: call.language, cluster: call.flags.text('cluster') });
  return opened?.ok === false ? refuse(opened.problem) : { files };
}

/** Refuses an unknown figure. Suggests up to four names that begin with `name`, or else the most similar name. */
function refuseUnknownFigure(name: string, names: readonly string[], { language }: Call): UsageRefusal {
  // Skip the names with `@`, which belong to the sizing profile that is not in use.
  const namesWithPrefix = [...new Set(names)].filter(
    (one) => one.startsWith(`${name.toLowerCase()}.`) && !one.includes('@'),
  );
  const suggestion =
    namesWithPrefix.length > 0 ? namesWithPrefix.slice(0, 4).join(', ') : nearest(name, names);
  const hint =
    suggestion === undefined ? '' : translate(messages.didYouMean, language).replace('{near}', suggestion);
  return refuse(message(messages.noFigure, { name, near: hint }));
}
