import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { message, tr } from '#core/base';
import { change as planChange } from '#core/index';
import { toJson } from '#core/model';
import { changeDocument, changeSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { parseRevisionOperand, readRevision } from '../files/revision';
import { readStateFiles } from '../files/state';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { changeText } from '../output/change-text';
import { printWarnings } from '../output/warnings';
import { Progress } from '../progress';

const needsTwoOperands = tr(
  'change needs today’s topology and the wanted one, as in `regionwise change HEAD:topology.yaml topology.yaml`',
);

/** `regionwise change` prints the steps from one state of a cluster to another. It does not run the steps. */
export const change: Command = {
  name: 'change',
  operands: 'OLD NEW',
  about: tr('plan the steps from one topology to another, with commands and times'),
  examples: [
    {
      line: 'regionwise change HEAD:topology.yaml topology.yaml',
      about: tr('what you have not committed yet'),
    },
    {
      line: 'regionwise change today/ wanted/ --format markdown',
      about: tr('with rules and policies, as a checklist'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    clusterFlag,
    clusterNameFlag,
    stateFlag,
    {
      ...clusterVersionFlag,
      about: tr('the version of TiDB that runs today'),
    },
    {
      name: 'link-base',
      type: 'text',
      placeholder: 'URL',
      about: tr('in Markdown, put this before the paths in links'),
    },
  ],
  exits: {
    clean: tr('there is a plan, or nothing to do'),
    findings: tr('something is refused, or no order is safe'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal } = call;
  const [from, to] = paths;
  if (from === undefined || to === undefined || paths.length > 2) return refuse(message(needsTwoOperands));
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const todayFiles = await readSide(from, call);
  if (isRefusal(todayFiles)) return todayFiles;
  const wantedFiles = await readSide(to, call);
  if (isRefusal(wantedFiles)) return wantedFiles;
  const [stateFolder, cluster] = [flags.text('state'), flags.text('cluster')];
  const dumps =
    stateFolder === undefined ? { files: [], refusals: [] } : await readStateFiles(stateFolder, terminal);
  if (dumps.refusals[0] !== undefined) return refuse(dumps.refusals[0]);
  // The dumps of `--state` belong only to today's cluster. The folder OLD or NEW may contain them too, so remove them
  // from both lists, and then add them once to today's files.
  const isNotDump = ({ path }: InputFile) => dumps.files.every(({ file }) => file.path !== path);
  const progress = new Progress('change', terminal);
  const answer = planChange(
    [...todayFiles.filter(isNotDump), ...dumps.files.map(({ file }) => file)],
    wantedFiles.filter(isNotDump),
    {
      language,
      cluster,
      onStep: (fractionDone) => progress.report(fractionDone),
      clusterName: flags.text('cluster-name'),
      ...versionOption,
    },
  );
  if (!answer.ok) return refuse(answer.problem);
  const result = { ...answer.result, from, to };
  printWarnings(result, call);
  const linkTo = (path: string) =>
    (flags.text('link-base') ?? '') + path.split('/').map(encodeURIComponent).join('/');
  const format = flags.text('format');
  terminal.out(
    format === 'json'
      ? toJson(result)
      : format === 'markdown'
        ? changeDocument(result, changeSummary(result, language), language, linkTo)
        : changeText(result, call),
  );
  return result.ok ? exitCode.clean : exitCode.findings;
}

/**
 * Reads the files of the operand OLD or NEW. Refuses if a file is unreadable, because skipping it would look like a
 * change to the cluster.
 */
async function readSide(operand: string, { terminal, flags }: Call): Promise<readonly InputFile[] | Refusal> {
  // An operand that is not on the disk may have the form `REVISION:PATH`.
  const gitOperand = existsSync(resolve(terminal.cwd, operand)) ? undefined : parseRevisionOperand(operand);
  const withDumps = flags.text('state') === undefined;
  const input = await (gitOperand === undefined
    ? readInput([operand], terminal, undefined, withDumps)
    : readRevision(gitOperand.revision, gitOperand.path, terminal));
  if (isRefusal(input)) return input;
  const [problem] = [...input.refusals, ...input.folderErrors];
  return problem === undefined ? input.files : refuse(problem);
}
