/** The commands of the fixtures of *What if*. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { structuredPatch } from 'diff';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { priceTag } from '#core/commands/compare/price-tag';
import { openProposal } from '#core/commands/open-proposal';
import { type Wanted, whatIfKeys } from '#core/generate/what-if/control-definition';
import { formatOutcome } from '#core/model/results/outcome';
import { changedFiles } from '#core/workspace/files';
import { textIn } from '#core/workspace/proposal/proposal';
import { withDumps } from '../../dumps';
import type { FixtureInput } from '../../fixtures';
import { whatIfOn } from './tried';

const usual = `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: 10.0.1.1 }, { host: 10.0.2.1 }, { host: 10.0.3.1 }]
tidb_servers: [{ host: 10.0.1.1 }, { host: 10.0.2.1 }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.${n}.1, config: { server.labels: { zone: z${n} } } }\n`).join('')}`;

const units: Readonly<Record<string, number>> = { TB: 1e12, GiB: 2 ** 30, TiB: 2 ** 40 };

/** A case with only a plan has three machines that run everything, or the files of `samples=a.yaml,b.yaml`. */
function opened({ args, files: given }: FixtureInput) {
  const language = args.has('zh-cn') ? 'zh-cn' : 'en';
  const samples = (args.get('samples')?.split(',') ?? []).map((path) => ({
    path: path.replace(/^[^/]*\//, ''),
    text: readFileSync(`samples/${path}`, 'utf8'),
  }));
  const own = given.filter(({ text }) => text !== '');
  const isAlone = samples.length === 0 && own.every(({ path }) => path.includes('.plan.'));
  const files = withDumps([...samples, ...(isAlone ? [{ path: 'topology.yaml', text: usual }] : []), ...own]);
  const wanted: Wanted = Object.fromEntries(
    whatIfKeys.flatMap((key) => {
      const [, amount, unit = ''] = /^([\d.]+)(\w*)$/.exec(args.get(key) ?? '') ?? [];
      return amount === undefined ? [] : [[key, Number(amount) * (units[unit] ?? 1)]];
    }),
  );
  return { files, wanted, language, whatIf: whatIfOn(files, language) } as const;
}

/** Each value with two steps on either side. */
function controls(input: FixtureInput): string {
  const only = input.args.get('only')?.split(',');
  const shown = opened(input)
    .whatIf.controls()
    .filter(({ key }) => only?.includes(key) ?? true);
  const lines = shown.map(({ label, presentText, steps, start, refusal }) => {
    const near = steps.map(({ text }, at) => (at === start ? `[${text}]` : text));
    return `${label}: ${presentText} | ${refusal ?? near.slice(Math.max(0, start - 2), start + 3).join(' · ')}`;
  });
  return lines.join('\n') || '(none)';
}

/** The lines that go and come. */
function edits(input: FixtureInput): string {
  const { files, wanted, language, whatIf } = opened(input);
  const made = whatIf.changes(wanted);
  if (!made.ok) return `refused: ${render(made.problem, language)}`;
  const changes = changedFiles(files, made.result).flatMap(({ path, text }) => {
    const { hunks } = structuredPatch('', '', textIn(files, path), text, '', '', { context: 0 });
    return hunks.length === 0 ? [] : [`${path}:`, ...hunks.flatMap(({ lines }) => lines)];
  });
  return changes.join('\n') || '(no edit)';
}

function compare(input: FixtureInput): string {
  const { wanted, language, whatIf } = opened(input);
  const made = toEnd(whatIf.comparing(wanted));
  if (!made.ok) return `refused: ${render(made.problem, language)}`;
  const { verdict, findings, caveat, notes } = made.result;
  return [
    formatOutcome(verdict),
    ...(verdict.about === '' ? [] : [verdict.about]),
    ...findings.map(({ severity, code }) => `${severity} ${code}`),
    ...(caveat === undefined ? [] : [caveat]),
    ...notes,
  ].join('\n');
}

/** What the lens of the change says after *Apply*. */
function tag(input: FixtureInput): string {
  const { files, wanted, language, whatIf } = opened(input);
  const made = whatIf.changes(wanted);
  assert.ok(made.ok);
  const proposal = openProposal({ today: files, wanted: changedFiles(files, made.result) }, { language });
  assert.ok(proposal.ok);
  return toEnd(priceTag(proposal.result, language)).join(', ') || '(nothing)';
}

export const commands = { controls, edits, compare, tag };
