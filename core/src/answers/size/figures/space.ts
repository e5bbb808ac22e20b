/**
 * Turns the parts of the space budgets into figures, so that `--explain` can derive them. A figure is a named value
 * with its derivation, the tree of values behind it.
 */

import { groupBy } from '../../../base/collections/maps';
import { type Template, tr } from '../../../base/messages/message';
import type { Derivation } from '../../../engines/formula/derivation';
import { namesIn } from '../../../engines/formula/expression';
import { derivedSource } from '../../../engines/formula/formula';
import { type SpaceBudget, spaceBudgetsOf } from '../../../model/budgets/disk/space';
import { partTitle } from '../../../model/budgets/part-names';
import type { Figure } from '../../../model/results/size-result';
import { bytesIn, type DiskPart, lazyBytes } from '../../../model/sizing/disk/part';
import { computedDerivation, type FigureContext, figure, statedDerivation } from './figure';

const totalTitles = {
  disk: tr('Disk space needed at the end of the planning period'),
  s3: tr('Space needed in S3 at the end of the planning period'),
};

/**
 * Returns the figures `disk.needed`, `disk.repair`, `s3.data` and so on. If several disks hold the same components,
 * only the fullest disk gets figures.
 */
export function spaceFigures(context: FigureContext, month: number): Figure[] {
  const budgetsWithParts = spaceBudgetsOf(context.described, month).filter(({ parts }) => parts.length > 0);
  const fill = ({ neededBytes, totalBytes }: SpaceBudget) => neededBytes.mid / (totalBytes ?? 1);
  return [
    ...groupBy(budgetsWithParts, ({ resource, components }) => `${resource} ${components}`).values(),
  ].flatMap((sameComponents) =>
    budgetFigures(
      context,
      sameComponents.reduce((a, b) => (fill(b) > fill(a) ? b : a)),
    ),
  );
}

/** Returns one figure for a budget's total, and one for each name among its parts. */
function budgetFigures(
  context: FigureContext,
  { resource, scope, parts, neededBytes }: SpaceBudget,
): Figure[] {
  const partSums = [...groupBy(parts, ({ name }) => name)].map(([name, sameNameParts]) => {
    const camelCaseName = name.replace(/-(\w)/, (_, letter: string) => letter.toUpperCase());
    const derivations = sameNameParts.map((part) => partDerivation(context, part));
    const bytes = lazyBytes((end) => bytesIn(sameNameParts, end));
    return {
      key: camelCaseName,
      derivation:
        derivations.length === 1 && derivations[0]
          ? derivations[0]
          : sumDerivation(context, camelCaseName, partTitle(name), bytes, derivations),
    };
  });
  const title = totalTitles[resource === 's3' ? 's3' : 'disk'];
  const terms = partSums.map(({ derivation }) => derivation);
  return [
    figure(
      context,
      `${resource}.needed`,
      scope,
      sumDerivation(context, 'space_needed', title, neededBytes, terms),
    ),
    ...partSums.map(({ key, derivation }) => figure(context, `${resource}.${key}`, scope, derivation)),
  ];
}

function sumDerivation(
  context: FigureContext,
  name: string,
  title: Template,
  bytes: DiskPart['bytes'],
  terms: readonly Derivation[],
): Derivation {
  return computedDerivation(
    context,
    name,
    title,
    bytes,
    'B',
    terms.map((term) => term.name).join(' + '),
    derivedSource,
    terms,
  );
}

function partDerivation(
  context: FigureContext,
  { name, bytes, expression, sheet, factors }: DiskPart,
): Derivation {
  const children = namesIn(expression).map((inputName) => {
    const factor = factors.find((candidate) => candidate.name === inputName);
    if (factor === undefined) return sheet.derivation(inputName, context.language);
    return statedDerivation(context, inputName, factor.title, factor.value, factor.source, factor.unit);
  });
  return computedDerivation(
    context,
    `space_${name.replace('-', '_')}`,
    partTitle(name),
    bytes,
    'B',
    expression,
    derivedSource,
    children,
  );
}
