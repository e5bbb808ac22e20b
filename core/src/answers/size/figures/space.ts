/** Turns the parts of the space budgets into figures, so that `--explain` can derive them. */

import { groupBy } from '../../../base/collections/maps';
import { type Template, tr } from '../../../base/messages/message';
import type { Derivation } from '../../../engines/formula/derivation';
import { namesIn } from '../../../engines/formula/expression';
import { derived } from '../../../engines/formula/formula';
import { type SpaceBudget, spaceBudgetsOf } from '../../../model/budgets/disk/space';
import { partTitle } from '../../../model/budgets/part-names';
import type { Figure } from '../../../model/results/size-result';
import { bytesBy, bytesIn, type DiskPart } from '../../../model/sizing/disk/part';
import { computed, type FigureContext, figure, stated } from './figure';

const totals = {
  disk: tr('Space needed on the disk at the horizon'),
  s3: tr('Space needed in S3 at the horizon'),
};

/** Returns `disk.needed`, `disk.repair`, `s3.data` and so on. Among disks with the same components, the fullest is used. */
export function spaceFigures(context: FigureContext, month: number): Figure[] {
  const known = spaceBudgetsOf(context.cluster, month).filter(({ parts }) => parts.length > 0);
  const fill = ({ neededBytes, totalBytes }: SpaceBudget) => neededBytes.mid / (totalBytes ?? 1);
  return [...groupBy(known, ({ resource, components }) => `${resource} ${components}`).values()].flatMap(
    (alike) =>
      budgetFigures(
        context,
        alike.reduce((a, b) => (fill(b) > fill(a) ? b : a)),
      ),
  );
}

function budgetFigures(
  context: FigureContext,
  { resource, scope, parts, neededBytes }: SpaceBudget,
): Figure[] {
  const named = [...groupBy(parts, ({ name }) => name)].map(([name, same]) => {
    const key = name.replace(/-(\w)/, (_, letter: string) => letter.toUpperCase());
    const own = same.map((part) => partDerivation(context, part));
    const bytes = bytesBy((end) => bytesIn(same, end));
    return {
      key,
      derivation: own.length === 1 && own[0] ? own[0] : sumOf(context, key, partTitle(name), bytes, own),
    };
  });
  const title = totals[resource === 's3' ? 's3' : 'disk'];
  const all = named.map(({ derivation }) => derivation);
  return [
    figure(context, `${resource}.needed`, scope, sumOf(context, 'space_needed', title, neededBytes, all)),
    ...named.map(({ key, derivation }) => figure(context, `${resource}.${key}`, scope, derivation)),
  ];
}

function sumOf(
  context: FigureContext,
  name: string,
  title: Template,
  bytes: DiskPart['bytes'],
  terms: readonly Derivation[],
): Derivation {
  return computed(
    context,
    name,
    title,
    bytes,
    'B',
    terms.map((term) => term.name).join(' + '),
    derived,
    terms,
  );
}

function partDerivation(
  context: FigureContext,
  { name, bytes, expression, sheet, factors }: DiskPart,
): Derivation {
  const children = namesIn(expression).map((used) => {
    const factor = factors.find((one) => one.name === used);
    if (factor === undefined) return sheet.derivation(used, context.language);
    return stated(context, used, factor.title, factor.value, factor.source, factor.unit);
  });
  return computed(
    context,
    `space_${name.replace('-', '_')}`,
    partTitle(name),
    bytes,
    'B',
    expression,
    derived,
    children,
  );
}
