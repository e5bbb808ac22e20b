/**
 * Reads and validates the formulas with which a plan overrides the built-in sizing formulas. The built-in formulas
 * come in two sets, called profiles.
 */

import type { Finding } from '../../../base/findings/finding';
import { fixTo, newFinding } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import { type Template, tr } from '../../../base/messages/message';
import type { MapNode, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { scalarOffsets } from '../../../base/text/tree/scalar-offsets';
import { asMap, asScalar, entries, scalarAt } from '../../../base/text/tree/walk';
import {
  allInputs,
  formulaNames,
  formulasByProfile,
  type Profile,
  profiles,
} from '../../../engines/formula/catalogue';
import { checkExpression, dimensionsByName, findCycle } from '../../../engines/formula/check';
import { type FormulaProblem, messages as formulaMessages } from '../../../engines/formula/problem';
import { schemaError } from '../schema/messages';
import type { PlannedFormula } from './plan';

const messages = {
  unknown: {
    plain: tr('There is no formula “{name}”.<cli> `regionwise size` lists the names</cli>'),
    near: tr('There is no formula “{name}”; did you mean “{near}”?'),
    input: tr('“{name}” comes from the plan file or the topology and is not a formula; change it there'),
  },
  shape: tr('Expected a number, an expression or {low, mid, high}'),
} as const satisfies Readonly<Record<string, Template | Readonly<Record<string, Template>>>>;

/** A formula as the plan writes it. `checkFormulas` reports a formula with an invalid shape. */
export interface WrittenFormula extends PlannedFormula {
  /** The YAML key, which is the formula's name. */
  readonly key: ScalarNode;
  /** The YAML value of that key. */
  readonly node: YamlNode | undefined;
  /** The YAML scalars that hold the expressions: one, or three for an interval. */
  readonly scalars: readonly ScalarNode[];
}

const intervalKeys = ['low', 'mid', 'high'] as const;

export function readFormulas(map: MapNode | undefined): readonly WrittenFormula[] {
  return entries(map).map(({ key, value }) => {
    const scalar = asScalar(value);
    const scalars =
      scalar !== undefined
        ? [scalar]
        : intervalKeys.map((end) => scalarAt(asMap(value), end)).filter((end) => end !== undefined);
    const [low, mid, high] = scalars.map(({ text }) => text);
    const expression =
      low !== undefined && mid !== undefined && high !== undefined
        ? { low, mid, high }
        : (scalar?.text ?? '');
    return { name: key.text, expression, at: key, key, node: value, scalars };
  });
}

/** Reports unknown formula names, invalid expressions, wrong dimensions and cycles. */
export function checkFormulas(writtenFormulas: readonly WrittenFormula[]): Finding[] {
  const names = formulaNames();
  return writtenFormulas.flatMap((formula) => {
    // The schema check reports an empty value.
    if (formula.node === undefined || asScalar(formula.node)?.text === '') return [];
    if (!names.includes(formula.name)) return [unknownFormula(formula, names)];
    if (formula.scalars.length !== 1 && formula.scalars.length !== 3) {
      return [schemaError('plan/bad-formula', formula.node ?? formula.key, messages.shape)];
    }
    const expressionErrors = formula.scalars.flatMap((scalar) => checkFormulaScalar(scalar, formula.name));
    return expressionErrors.length > 0 ? expressionErrors : checkCycle(formula, writtenFormulas);
  });
}

/** Returns the error for a name that is not a formula. The name of an input gets a separate message. */
function unknownFormula({ name, key }: WrittenFormula, names: readonly string[]): Finding {
  if (allInputs.has(name)) return schemaError('plan/unknown-formula', key, messages.unknown.input, { name });
  const near = nearest(name, names);
  if (near === undefined) return schemaError('plan/unknown-formula', key, messages.unknown.plain, { name });
  const finding = schemaError('plan/unknown-formula', key, messages.unknown.near, { name, near });
  return { ...finding, fixes: [fixTo(key, near)] };
}

function checkFormulaScalar(scalar: ScalarNode, name: string): Finding[] {
  const problem = problemOfOverride(name, scalar.text);
  return problem === undefined ? [] : [problemFinding(scalar, problem)];
}

/** Returns why an expression cannot replace the formula `name`. It must be valid in every profile that has that formula. */
export function problemOfOverride(name: string, expression: string): FormulaProblem | undefined {
  for (const profile of profilesOf(name)) {
    const scope = dimensionsByName(formulasByProfile[profile], allInputs.values());
    const checked = checkExpression(expression, name, scope);
    if (!checked.ok) return checked.problem;
  }
  return undefined;
}

function profilesOf(name: string): readonly Profile[] {
  return profiles.filter((profile) => formulasByProfile[profile].some((formula) => formula.name === name));
}

function problemFinding(
  scalar: ScalarNode,
  { from, to, message: { template, args } }: FormulaProblem,
): Finding {
  return newFinding('plan/bad-formula', 'error', placeInScalar(scalar, from, to), template, { args });
}

/** Maps a range in a scalar's decoded text to its place in the file. Falls back to the whole scalar. */
function placeInScalar(scalar: ScalarNode, from: number, to: number): Place {
  const offsets = scalarOffsets(scalar);
  const start = offsets?.[from];
  const end = offsets?.[to];
  return start === undefined || end === undefined || end <= start
    ? scalar
    : { block: scalar.block, from: start, to: end };
}

/** Reports a cycle of formulas that an override creates. */
function checkCycle(formula: WrittenFormula, writtenFormulas: readonly WrittenFormula[]): Finding[] {
  for (const profile of profilesOf(formula.name)) {
    const expressions = new Map<string, readonly string[]>();
    for (const { name, expression } of [...formulasByProfile[profile], ...writtenFormulas]) {
      const texts = typeof expression === 'string' ? [expression] : Object.values(expression);
      expressions.set(name, texts);
    }
    const cycle = findCycle(formula.name, expressions);
    if (cycle !== undefined) {
      const [at = formula.key] = formula.scalars;
      return [schemaError('plan/bad-formula', at, formulaMessages.cycle, { names: cycle.join(' → ') })];
    }
  }
  return [];
}
