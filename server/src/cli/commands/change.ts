import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { message, tr } from '#core/base';
import { change as planChange } from '#core/index';
import { toJson } from '#core/model';
import { changeDocument, changeSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { readRevision, revisionOf } from '../files/revision';
import { readStateFiles } from '../files/state';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { changeText } from '../output/change-text';
import { printWarnings } from '../output/warnings';
import { Progress } from '../progress';

const needsTwo = tr(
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
  if (from === undefined || to === undefined || paths.length > 2) return refuse(message(needsTwo));
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  const today = await readSide(from, call);
  if (isRefusal(today)) return today;
  const wanted = await readSide(to, call);
  if (isRefusal(wanted)) return wanted;
  const [state, cluster] = [flags.text('state'), flags.text('cluster')];
  const dumps = state === undefined ? { files: [], refusals: [] } : await readStateFiles(state, terminal);
  if (dumps.refusals[0] !== undefined) return refuse(dumps.refusals[0]);
  const isOther = ({ path }: InputFile) => dumps.files.every(({ file }) => file.path !== path);
  const progress = new Progress('change', terminal);
  const answer = planChange(
    [...today.filter(isOther), ...dumps.files.map(({ file }) => file)],
    wanted.filter(isOther),
    {
      language,
      cluster,
      onStep: (share) => progress.reached(share),
      clusterName: flags.text('cluster-name'),
      ...versions,
    },
  );
  if (!answer.ok) return refuse(answer.problem);
  const result = { ...answer.result, from, to };
  printWarnings(result, call);
  const addressOf = (path: string) =>
    (flags.text('link-base') ?? '') + path.split('/').map(encodeURIComponent).join('/');
  const format = flags.text('format');
  terminal.out(
    format === 'json'
      ? toJson(result)
      : format === 'markdown'
        ? changeDocument(result, changeSummary(result, language), language, addressOf)
        : changeText(result, call),
  );
  return result.ok ? exitCode.clean : exitCode.findings;
}

/** Reads the old or the new files. Refuses if a file is unreadable, because its contents would look removed. */
async function readSide(operand: string, { terminal, flags }: Call): Promise<readonly InputFile[] | Refusal> {
  const inGit = existsSync(resolve(terminal.cwd, operand)) ? undefined : revisionOf(operand);
  const input = await (inGit === undefined
    ? readInput([operand], terminal, undefined, flags.text('state') === undefined)
    : readRevision(inGit.revision, inGit.path, terminal));
  if (isRefusal(input)) return input;
  const [problem] = [...input.refusals, ...input.unread];
  return problem === undefined ? input.files : refuse(problem);
}
