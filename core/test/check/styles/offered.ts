/** Every edit that the product offers for a set of files, with the values that it changes. */

import { parseAllDocuments, stringify } from 'yaml';
import { render } from '#core/base/messages/message';
import type { FileChange } from '#core/base/text/edit/checked-edits';
import { type Analysis, analyse } from '#core/check/analyse';
import { fixAll } from '#core/check/fix';
import { checkFixes, fixesOf } from '#core/check/offered-fixes';
import { orderFix } from '#core/commands/order-fix';
import { WhatIf } from '#core/commands/what-if/what-if';
import { allQuestions, askPlan } from '#core/generate/plan/ask';
import type { Cluster } from '#core/input/cluster/cluster';
import { planPath } from '#core/input/formats/plan/edit';
import type { InputFile } from '#core/workspace/files';

type Texts = Pick<FileChange, 'path' | 'before' | 'after'>;

export interface Offered {
  /** The code of a rule, or the name of a control. */
  readonly kind: string;
  readonly title: string;
  readonly changes: readonly Texts[];
}

const options = { language: 'en', today: '2027-01-15' } as const;

/** Returns the quick fixes and the result of `check --fix`. */
export function offeredFixes(files: readonly InputFile[]): Offered[] {
  const analysis = analyse(files, options);
  const fixes = fixesOf([...analysis.byFile.values()].flat()).flatMap((chosen) => {
    const checked = checkFixes([chosen], analysis);
    const title = render(chosen.fix.title, 'en');
    return checked.ok ? [{ kind: chosen.finding.code, title, changes: checked.result }] : [];
  });
  return [...fixes, { kind: '--fix', title: '', changes: fixAll(files, options).changes }].filter(
    ({ changes }) => changes.length > 0,
  );
}

/** Returns true if a finding with this code is left out, because the slip that causes it is reported. */
export function isExplainedBySlip(code: string, files: readonly InputFile[]): boolean {
  const findings = [...analyse(files, options).byFile.values()].flat();
  return findings.some((slip) => slip.code !== code && slip.replaces?.some((one) => one.code === code));
}

/** Returns *Add to topology*, one step of each control of *What if* in both directions, and the first answer of each chip. */
export function offeredButtons(files: readonly InputFile[]): Offered[] {
  const analysis = analyse(files, options);
  const [cluster] = analysis.clusters;
  if (cluster === undefined) return [];
  const order = orderFix(cluster, analysis);
  const whatIf = new WhatIf(analysis, cluster, options);
  const steps = whatIf.controls().flatMap(({ key, steps, start }) =>
    [steps[start - 1], steps[start + 1]].flatMap((step) => {
      const made = step && whatIf.changes({ [key]: step.value });
      return made?.ok ? [{ kind: `${key} ${step?.text}`, title: '', changes: made.result }] : [];
    }),
  );
  return [
    ...(order === undefined ? [] : [{ kind: 'order', title: '', changes: order.changes }]),
    ...steps,
    ...chips(cluster, analysis),
  ];
}

function chips(cluster: Cluster, { plans, files }: Analysis): Offered[] {
  const planned = { cluster, plan: plans.get(cluster) };
  const path = planPath(cluster.path);
  const before = files.find((file) => file.path === path)?.parsed.text ?? '';
  return allQuestions(planned, {}).flatMap(({ id, choices: [first] }) => {
    const made =
      first && askPlan(planned, { text: before, answers: { [id]: first.value }, keys: [id], language: 'en' });
    return made && 'text' in made && made.text !== before
      ? [{ kind: id, title: '', changes: [{ path, before, after: made.text }] }]
      : [];
  });
}

/** Returns each value of a text as `/a[0]/b = value`, as the `yaml` package reads it. Throws on a syntax error. */
export function valuesOf(text: string): string[] {
  const flat = (value: unknown, path: string): string[] => {
    if (Array.isArray(value)) return value.flatMap((item, at) => flat(item, `${path}[${at}]`));
    if (typeof value !== 'object' || value === null)
      return value === null ? [] : [`${path} = ${stringify(value).trim()}`];
    return Object.entries(value).flatMap(([key, inner]) => flat(inner, `${path}/${key}`));
  };
  return parseAllDocuments(text, { merge: true }).flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined) throw error;
    const data = document.toJS({ maxAliasCount: -1 });
    return flat(data, `${data?.kind ?? ''}`);
  });
}

/**
 * Returns the values that an edit removes, marked with `-`, and those that it adds, marked with `+`. A value that
 * cannot be written into a shared map of the base goes into a new patch, which deploys the same. So a value of a
 * Kubernetes object is named without its file, and the lines that only set up a new patch are left out.
 */
export function effectOf({ changes }: Offered): string[] {
  const newFiles = changes.flatMap(({ path, before }) => (before === '' ? path : []));
  return changes.flatMap(({ path, before, after }) => {
    const [old, now] = [new Set(valuesOf(before)), new Set(valuesOf(after))];
    const setsUpPatch = (value: string) =>
      (before === '' && /^\w+\/(?:apiVersion|kind|metadata\/name) =/.test(value)) ||
      newFiles.includes(/\/patches\[\d+\]\/path = (.*)/.exec(value)?.[1] ?? '');
    const named = (value: string) => (value.startsWith('/') ? `${path} ${value}` : value);
    return [
      ...[...old].filter((value) => !now.has(value)).map((value) => `- ${named(value)}`),
      ...[...now]
        .filter((value) => !old.has(value) && !setsUpPatch(value))
        .map((value) => `+ ${named(value)}`),
    ];
  });
}
