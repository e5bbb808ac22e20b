/** Implements the sheet: a set of formulas and inputs that, like a spreadsheet, evaluates each name once and explains it. */

import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { type Language, render, type Template, tr, verbatim } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import { type Column, operators, sampleOf } from './columns';
import type { Derivation } from './derivation';
import { namesIn, readExpression } from './expression';
import { type Formula, type Input, type UncertainConstant, unitOf } from './formula';
import { drawn, rangeOf, type Sampling, usualSampling } from './sampling';

/** The value of an input, in the unit of its `Input`. */
export interface GivenValue {
  readonly value: Interval;
  /** The origin of the value: the plan, the topology or an assumption. */
  readonly source: string | Template;
  /** The names that the value was computed from, if it was computed in code and not by an expression. */
  readonly from?: readonly string[];
  /** The name of the complementary share. The two add up to 1 in every sample. */
  readonly restOf?: string;
}

/** A user's replacement for a formula: an expression, or a constant with bounds. */
export interface Override {
  readonly name: string;
  readonly expression: string | UncertainConstant;
  readonly source: string | Template;
}

interface Entry {
  readonly name: string;
  readonly unit: string;
  readonly title: Template;
  readonly explanation: Template;
  readonly source: string | Template;
  readonly text: string;
  /** One expression, or three for low, mid and high. */
  readonly parts: readonly string[];
}

/** A value in the unit of its formula. */
export interface Value extends Interval {
  readonly unit: string;
}

export type Values = Pick<Sheet, 'value'>;

/** The most nodes in a derivation tree. The built-in formulas need at most a few dozen. */
const derivationMax = 300;

const silent = tr('');

/**
 * Evaluates formulas on demand. `mid` comes from the middle value of every input. `low` and `high` cover 80 % of the
 * samples, and are computed only when they are read. A name has no value if an input is unknown or if it divides by
 * zero: an unknown figure is omitted, never guessed.
 */
export class Sheet {
  private readonly entries: ReadonlyMap<string, Entry>;
  private readonly values = new Map<string, Value | undefined>();
  private readonly columns = { middle: new Map<string, Column>(), samples: new Map<string, Column>() };
  /** A cache of the trees that were not truncated. Most figures share subtrees. */
  private readonly derivations = new Map<string, { readonly tree: Derivation; readonly nodes: number }>();

  constructor(
    private readonly formulas: readonly Formula[],
    private readonly inputs: ReadonlyMap<string, Input>,
    private readonly given: ReadonlyMap<string, GivenValue>,
    private readonly overrides: readonly Override[] = [],
    private readonly sampling: Sampling = usualSampling,
  ) {
    this.entries = entriesOf(formulas, overrides);
  }

  /** Returns a sheet with the same formulas and with added or replaced inputs. */
  with(given: Iterable<readonly [string, GivenValue]>): Sheet {
    return new Sheet(
      this.formulas,
      this.inputs,
      new Map([...this.given, ...given]),
      this.overrides,
      this.sampling,
    );
  }

  /** Returns the value of a formula or an input in its own unit, or undefined if it is unknown. */
  value(name: string): Value | undefined {
    if (!this.values.has(name)) this.values.set(name, this.workOut(name));
    return this.values.get(name);
  }

  /** Returns `count` samples, each with one exact value for every name. A name gets the same draws in every sheet. */
  samples(count: number): Values[] {
    const { formulas, inputs, given, overrides, sampling } = this;
    const sampled = new Sheet(formulas, inputs, given, overrides, { ...sampling, samples: count - 1 });
    const columns = new Map<string, { middle: Value; column: Column; factor: number } | null>();
    const read = (name: string) => {
      const middle = this.value(name);
      if (middle === undefined) return null;
      return { middle, column: sampled.column(name, 'samples'), factor: unitOf(middle.unit).factor };
    };
    return Array.from({ length: count }, (_, index) => ({
      value: (name) => {
        const known = cached(columns, name, read);
        if (known === null) return undefined;
        const own = sampleOf(known.column, index) / known.factor;
        const mid = Number.isFinite(own) ? own : known.middle.mid;
        return { low: mid, mid, high: mid, unit: known.middle.unit };
      },
    }));
  }

  /** Returns the inputs and constants that `name` depends on and that are given as ranges. */
  uncertaintiesOf(name: string): string[] {
    const reached = new Set([name]);
    for (const at of reached)
      for (const used of this.entries.get(at)?.parts.flatMap(namesIn) ?? []) reached.add(used);
    return [...reached].filter((at) => {
      const given = this.given.get(at)?.value;
      return new Set(this.entries.get(at)?.parts).size > 1 || given?.low !== given?.high;
    });
  }

  /**
   * Returns the derivation of `name`, or undefined if it has no value. Truncates the tree at `derivationMax` nodes,
   * which overrides that refer to one another repeatedly can exceed.
   */
  derivation(name: string, language: Language): Derivation | undefined {
    return this.derive(name, language, { nodes: derivationMax });
  }

  private derive(name: string, language: Language, left: { nodes: number }): Derivation | undefined {
    const key = `${language} ${name}`;
    const known = this.derivations.get(key);
    if (known !== undefined && known.nodes <= left.nodes) {
      left.nodes -= known.nodes;
      return known.tree;
    }
    const before = left.nodes;
    const tree = this.deriveAnew(name, language, left);
    if (tree !== undefined && left.nodes > 0) this.derivations.set(key, { tree, nodes: before - left.nodes });
    return tree;
  }

  private deriveAnew(name: string, language: Language, left: { nodes: number }): Derivation | undefined {
    const value = this.value(name);
    if (value === undefined || left.nodes === 0) return undefined;
    left.nodes--;
    const format = (messages: Template | string) =>
      typeof messages === 'string' ? messages : render({ template: messages, args: {} }, language);
    const entry = this.entries.get(name);
    const given = this.given.get(name);
    const used = entry ? [...new Set(entry.parts.flatMap(namesIn))] : (given?.from ?? []);
    const children = used.flatMap((one) => this.derive(one, language, left) ?? []);
    const source = format(entry?.source ?? given?.source ?? '');
    return {
      name,
      ...value,
      title: format(entry?.title ?? this.inputs.get(name)?.title ?? verbatim(name)),
      // An input that is computed from parts has no expression, so show its source instead.
      expression: entry?.text ?? (children.length === 0 ? '' : source),
      source,
      explanation: format(entry?.explanation ?? ''),
      children,
    };
  }

  private workOut(name: string): Value | undefined {
    const unit = this.entries.get(name)?.unit ?? this.inputs.get(name)?.unit;
    if (unit === undefined) return undefined;
    if (!this.entries.has(name)) {
      const given = this.given.get(name)?.value;
      const end = this.settledEnd(name);
      return given && { ...(end === undefined ? given : exactly(given[end])), unit };
    }
    const { factor } = unitOf(unit);
    const mid = Number(this.column(name, 'middle'));
    if (!Number.isFinite(mid)) return undefined;
    let range: Interval | undefined;
    const end = (which: keyof Interval) => {
      range ??= rangeOf(this.column(name, 'samples'), mid);
      return range[which] / factor;
    };
    return {
      get low() {
        return end('low');
      },
      mid: mid / factor,
      get high() {
        return end('high');
      },
      unit,
    };
  }

  /** Returns the middle value or the samples of a name, in bytes, seconds, cores or dollars. */
  private column(name: string, of: 'middle' | 'samples'): Column {
    const known = this.columns[of].get(name);
    if (known !== undefined) return known;
    // This placeholder breaks cycles: a name that depends on itself reads NaN and has no value.
    this.columns[of].set(name, Number.NaN);
    const unit = this.entries.get(name)?.unit ?? this.inputs.get(name)?.unit;
    const [low = Number.NaN, mid = low, high = low] = unit === undefined ? [] : this.ends(name, unit, of);
    const end = this.settledEnd(name) ?? (of === 'middle' || Object.is(low, high) ? 'mid' : undefined);
    const column =
      end === undefined ? drawn({ name, unit, low, mid, high }, this.sampling) : end === 'mid' ? mid : high;
    this.columns[of].set(name, column);
    return column;
  }

  private settledEnd(name: string): 'mid' | 'high' | undefined {
    if (this.sampling.raised?.has(name)) return 'high';
    return this.sampling.pinned.has(name) ? 'mid' : undefined;
  }

  private ends(name: string, unit: string, of: 'middle' | 'samples'): Column[] {
    const entry = this.entries.get(name);
    const isMiddle = of === 'middle' && !this.sampling.raised?.has(name);
    if (entry !== undefined) {
      return (isMiddle && entry.parts.length > 1 ? entry.parts.slice(1, 2) : entry.parts)
        .map(readExpression)
        .map((read) => (read.ok ? read.expression.evaluate((used) => this.column(used, of)) : Number.NaN));
    }
    const { value: given, restOf } = this.given.get(name) ?? {};
    if (restOf !== undefined) return [operators.subtract(1, this.column(restOf, of))];
    const { factor } = unitOf(unit);
    if (given === undefined) return [];
    // Avoid reading `low` and `high` for a middle value: they may be getters that trigger sampling.
    return isMiddle ? [given.mid * factor] : [given.low * factor, given.mid * factor, given.high * factor];
  }
}

/** Returns the entries by name. It is cached because a search builds hundreds of sheets from the same formulas. */
const entriesOf = rememberedPair((formulas: readonly Formula[], overrides: readonly Override[]) => {
  const own = new Map(overrides.map((override) => [override.name, override]));
  const entries = new Map<string, Entry>();
  for (const formula of formulas) {
    const override = own.get(formula.name);
    entries.set(formula.name, override ? entryOf(formula, override) : usualEntryOf(formula));
  }
  return entries;
});

const usualEntryOf = remembered((formula: Formula) => entryOf(formula, undefined));

function entryOf(formula: Formula, override: Override | undefined): Entry {
  const { name, unit, title } = formula;
  const expression = override?.expression ?? formula.expression;
  const parts =
    typeof expression === 'string' ? [expression] : [expression.low, expression.mid, expression.high];
  // Ignore an override that does not parse. `check` reports it in the plan.
  if (override !== undefined && !parts.every((part) => readExpression(part).ok))
    return entryOf(formula, undefined);
  const text =
    typeof expression === 'string' ? expression : `${expression.mid} (${expression.low}–${expression.high})`;
  const explanation = override === undefined ? formula.explanation : silent;
  const source = override === undefined ? formula.source : override.source;
  return { name, unit, title, explanation, source, text, parts };
}
