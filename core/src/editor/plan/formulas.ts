/** Provides completion and hover in a plan, for its keys and for the formulas that it may override. */

import { type Language, translate } from '../../base/messages/message';
import type { ParsedFile } from '../../base/text/tree/node';
import { asMap, entries, find } from '../../base/text/tree/walk';
import { allInputs, formulasByProfile, profiles } from '../../engines/formula/catalogue';
import type { Formula } from '../../engines/formula/formula';
import { planTree } from '../../input/formats/plan/keys';
import type { Completion } from '../completion/offer';
import { planOrScenarioCompletions } from '../completion/own-files';
import { containsOffset } from '../context/path-at';
import { cursorAt } from '../cursor/find';
import { type Hover, planOrScenarioHover } from '../hover/own-files';

/** Returns the completions at an offset of a plan, without using its cluster. */
export function planCompletions(text: string, offset: number, language: Language): Completion[] {
  const cursor = cursorAt(text, offset);
  if (cursor === undefined || cursor.path[0] !== 'formulas')
    return planOrScenarioCompletions(text, offset, planTree, language);
  const range = { from: cursor.from, to: offset };
  if (cursor.side === 'key' && cursor.path.length === 1) {
    return overridableFormulas()
      .filter(({ name }) => !cursor.siblingKeys.includes(name))
      .map((formula) => ({
        ...range,
        label: formula.name,
        kind: 'key',
        newText: `${formula.name}: `,
        detail: expressionText(formula),
        documentation: `${translate(formula.title, language)}. ${translate(formula.explanation, language)}`,
      }));
  }
  const [, name] = cursor.path;
  const formula = overridableFormulas().find((known) => known.name === name);
  if (formula === undefined || cursor.side === 'key') return [];
  // An uncertain formula has a low, a middle and a high expression. The middle one is offered.
  const newText = typeof formula.expression === 'string' ? formula.expression : formula.expression.mid;
  const documentation = translate(formula.explanation, language);
  return [{ ...range, label: newText, kind: 'value', newText, detail: formula.unit, documentation }];
}

/** Returns the hover at an offset of a plan, for a formula or an ordinary key. */
export function planHover(parsed: ParsedFile, offset: number, language: Language): Hover | undefined {
  const formulas = asMap(find(asMap(parsed.documents[0]?.root), 'formulas')?.value);
  const pair = (formulas === undefined ? [] : entries(formulas)).find((entry) =>
    containsOffset(entry, offset),
  );
  const formula = overridableFormulas().find(({ name }) => name === pair?.key.text);
  if (pair === undefined || formula === undefined)
    return planOrScenarioHover(parsed, offset, planTree, language);
  const source = typeof formula.source === 'string' ? formula.source : translate(formula.source, language);
  const lines = [
    `**${formula.name}** (${formula.unit}): ${translate(formula.title, language)}`,
    `\`${expressionText(formula)}\``,
    translate(formula.explanation, language),
    source,
  ];
  return { at: pair.key, paragraphs: lines };
}

/**
 * Returns the formulas of all profiles, except those with the name of an input. If both profiles define a name,
 * `physical` wins.
 */
function overridableFormulas(): readonly Formula[] {
  const byName = new Map<string, Formula>();
  for (const profile of profiles)
    for (const formula of formulasByProfile[profile]) byName.set(formula.name, formula);
  return [...byName.values()].filter(({ name }) => !allInputs.has(name));
}

function expressionText({ expression }: Formula): string {
  return typeof expression === 'string'
    ? expression
    : `${expression.low} … ${expression.mid} … ${expression.high}`;
}
