/** Turns the stored alternatives into columns of the comparison, by making their edits again on today's files. */

import { formatIn, type Language, message, render, tr, verbatim } from '#core/base';
import { type ComparedVersion, editedVersion, otherVersion, type WhatIf } from '#core/commands';
import { controlFor, type Wanted, whatIfKeys } from '#core/generate';
import type { InputFile } from '#core/workspace';
import type { ProposalDraft } from '../../../protocol/draft';
import { type AlternativeRow, misfitsOf, titlesOf } from '../../../report/compare/alternatives';

const messages = {
  noRemedy: tr('Its capacity fix is left out, because that fix no longer applies to today’s files.'),
  copy: tr('This copy does not follow today’s files. To remove it, delete the folder {folder}.'),
};

interface Copy {
  readonly folder: string;
  readonly files: readonly InputFile[];
  /** Its edits in words. Empty if the folder does not list them. */
  readonly titles: readonly string[];
}

/** A named proposal, or a folder with a whole copy of the cluster. */
export type Alternative = { readonly name: string } & ({ readonly wanted: Wanted } | Copy);

export interface Alternatives {
  readonly all: readonly Alternative[];
  /** Why their list cannot be read. */
  readonly problem: string | undefined;
}

interface Column extends AlternativeRow {
  readonly version: ComparedVersion;
  readonly subtitle: string;
}

/** The columns of the latest files, by the JSON of their alternatives. An opened version keeps its figures. */
const columnCache = new WeakMap<WhatIf, Map<string, Column>>();

/** Returns a column for each alternative, also for one that no longer fits. */
export function* openAlternatives(
  trial: WhatIf,
  { all }: Alternatives,
  language: Language,
): Generator<unknown, Column[]> {
  const known = columnCache.get(trial) ?? new Map<string, Column>();
  columnCache.set(trial, known);
  const columns: Column[] = [];
  for (const one of all) {
    const key = JSON.stringify(one);
    const column =
      known.get(key) ??
      ('wanted' in one
        ? yield* madeAgain(trial, one.name, one.wanted, language)
        : copied(trial, one.name, one, language));
    known.set(key, column);
    columns.push(column);
  }
  for (const [key, column] of known) if (!columns.includes(column)) known.delete(key);
  return columns;
}

function* madeAgain(
  trial: WhatIf,
  name: string,
  wanted: Wanted,
  language: Language,
): Generator<unknown, Column> {
  const draft = draftOf(trial, wanted, language);
  const proposed = yield* trial.listing(wanted);
  if (!proposed.ok) {
    const version = { name, opened: proposed, proposal: proposed };
    return { name, draft, version, subtitle: '', warnings: [render(proposed.problem, language)] };
  }
  const { proposal, parts } = proposed.result;
  const lacksRemedy = wanted.remedy !== undefined && parts[0]?.key !== 'remedy';
  const warnings = [
    ...(lacksRemedy ? [formatIn(language)(messages.noRemedy)] : []),
    ...misfitsOf(parts, language),
  ];
  // A version with `edits` would be called the proposal.
  const { edits: _, ...version } = editedVersion(trial.uneditedProposal(), proposal, [], language);
  const subtitle = [...(lacksRemedy ? [`▲ ${warnings[0]}`] : []), ...titlesOf(parts, language)].join(' · ');
  return { name, draft, warnings, subtitle, version: { ...version, name } };
}

function copied(trial: WhatIf, name: string, { folder, files, titles }: Copy, language: Language): Column {
  const { files: todaysFiles, cluster, options } = trial.uneditedProposal();
  const version = otherVersion(todaysFiles, files, name, {
    ...options,
    language,
    ...(cluster.kubernetes && { cluster: cluster.name }),
  });
  return {
    name,
    version,
    subtitle: titles.join(' · '),
    warnings: [formatIn(language)(messages.copy, { folder })],
  };
}

function draftOf(trial: WhatIf, wanted: Wanted, language: Language): ProposalDraft {
  const chosen = whatIfKeys.flatMap((key) => {
    const value = wanted[key];
    if (value === undefined) return [];
    const printed = controlFor(trial.uneditedProposal(), key)?.print(value) ?? value;
    return [[key, { value, text: render(message(verbatim('{printed}'), { printed }), language) }] as const];
  });
  return { chosen: Object.fromEntries(chosen), remedy: wanted.remedy, edits: wanted.edits ?? [] };
}
