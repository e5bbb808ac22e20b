/**
 * Implements the sheet, a set of named formulas and inputs. Like a spreadsheet, it evaluates each name once and can
 * show how a value was computed. Terms:
 * - A column holds a value during evaluation: an array of random samples if the value is uncertain, or one number if it
 *   is certain.
 * - A derivation is the tree of the figures from which a value was computed.
 */

import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { type Language, render, type Template, tr, verbatim } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import { columnOperators, type SampleColumn, sampleOf } from './columns';
import type { Derivation } from './derivation';
import { namesIn, readExpression } from './expression';
import { type Formula, type Input, type UncertainConstant, unitOf } from './formula';
import { defaultSampling, drawSamples, rangeOf, type Sampling } from './sampling';

/** The value of an input, in the unit that the input declares. */
export interface GivenValue {
  readonly value: Interval;
  /** The origin of the value: the plan, the topology or an assumption. */
  readonly source: string | Template;
  /** The names that the value was computed from, if it was computed in code and not by an expression. */
  readonly from?: readonly string[];
  /**
   * The name of another input, if this one is always 1 minus that input. For example, `read_share` is the rest of
   * `write_share`.
   */
  readonly restOf?: string;
  /** Inputs with the same name here get the same random draws, so they are high or low together. */
  readonly drawnAs?: string;
}

/** A user's replacement for a formula: an expression, or a constant with bounds. */
export interface Override {
  readonly name: string;
  readonly expression: string | UncertainConstant;
  readonly source: string | Template;
}

/** A formula with the user's override applied, if it has one. */
interface Entry {
  readonly name: string;
  readonly unit: string;
  readonly title: Template;
  readonly explanation: Template;
  readonly source: string | Template;
  /** The expression as a derivation shows it. */
  readonly text: string;
  /** The expressions to evaluate: one, or three for low, mid and high. */
  readonly expressions: readonly string[];
}

/** A value in the unit of its formula. */
export interface FormulaValue extends Interval {
  readonly unit: string;
}

export type Values = Pick<Sheet, 'value'>;

/** The maximum number of figures in a derivation tree. The built-in formulas need at most a few dozen. */
const maxDerivationSize = 300;

const noExplanation = tr('');

/** All sheets without overrides use this list as their cache key, so that they share their entries. */
const noOverrides: readonly Override[] = [];

/**
 * Evaluates formulas on demand. `mid` comes from the middle value of every input. `low` and `high` cover 80 % of the
 * samples, and are computed only when they are read. A formula has no value if it divides by zero or needs an unknown
 * input: an unknown figure is omitted, never guessed.
 */
export class Sheet {
  private readonly entries: ReadonlyMap<string, Entry>;
  private readonly valueCache = new Map<string, FormulaValue | undefined>();
  private readonly columns = {
    middle: new Map<string, SampleColumn>(),
    samples: new Map<string, SampleColumn>(),
  };
  /** The derivations that were not truncated, with their sizes. Most figures share subtrees. */
  private readonly derivationCache = new Map<string, { readonly tree: Derivation; readonly nodes: number }>();

  constructor(
    private readonly formulas: readonly Formula[],
    private readonly inputs: ReadonlyMap<string, Input>,
    private readonly given: ReadonlyMap<string, GivenValue>,
    private readonly overrides: readonly Override[] = [],
    private readonly sampling: Sampling = defaultSampling,
  ) {
    this.entries = entriesOf(formulas, overrides.length > 0 ? overrides : noOverrides);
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

  /** Returns a sheet whose ranges collapse to their middle values. Its derivations are cheap, because nothing is sampled. */
  withoutRanges(): Sheet {
    const sampling = { ...this.sampling, pinned: { has: () => true } };
    return new Sheet(this.formulas, this.inputs, this.given, this.overrides, sampling);
  }

  /** Returns the value of a formula or an input in its own unit, or undefined if it is unknown. */
  value(name: string): FormulaValue | undefined {
    if (!this.valueCache.has(name)) this.valueCache.set(name, this.computeValue(name));
    return this.valueCache.get(name);
  }

  /**
   * Returns `count` samples, each with one exact value for every name. A name gets the same random draws in every
   * sheet. A value that is not finite in a sample falls back to its middle value. The names in `atMiddle` have their
   * middle value in every sample, however uncertain the values are from which they are computed.
   */
  samples(count: number, atMiddle: readonly string[] = []): Values[] {
    const { formulas, inputs, given, overrides, sampling } = this;
    // `Sampling.samples` is the number of samples minus one.
    const sampled = new Sheet(formulas, inputs, given, overrides, { ...sampling, samples: count - 1 });
    for (const name of atMiddle) sampled.columns.samples.set(name, this.column(name, 'middle'));
    const sampledCache = new Map<
      string,
      { middle: FormulaValue; column: SampleColumn; factor: number } | null
    >();
    const sampleName = (name: string) => {
      const middle = this.value(name);
      if (middle === undefined) return null;
      return { middle, column: sampled.column(name, 'samples'), factor: unitOf(middle.unit).factor };
    };
    return Array.from({ length: count }, (_, index) => ({
      value: (name) => {
        const sampledValue = cached(sampledCache, name, sampleName);
        if (sampledValue === null) return undefined;
        const sample = sampleOf(sampledValue.column, index) / sampledValue.factor;
        const mid = Number.isFinite(sample) ? sample : sampledValue.middle.mid;
        return { low: mid, mid, high: mid, unit: sampledValue.middle.unit };
      },
    }));
  }

  /** Returns the uncertain inputs and constants on which `name` depends. Uncertain means given as a range. */
  uncertaintiesOf(name: string): string[] {
    const reached = new Set([name]);
    for (const reachedName of reached)
      for (const used of this.entries.get(reachedName)?.expressions.flatMap(namesIn) ?? []) reached.add(used);
    return [...reached].filter((reachedName) => {
      const given = this.given.get(reachedName)?.value;
      const hasDifferentEnds = new Set(this.entries.get(reachedName)?.expressions).size > 1;
      return hasDifferentEnds || given?.low !== given?.high;
    });
  }

  /**
   * Returns the derivation of `name`, or undefined if it has no value. Truncates the tree at `maxDerivationSize`
   * figures, because overrides that use one another many times can make it huge.
   */
  derivation(name: string, language: Language): Derivation | undefined {
    return this.derive(name, language, { nodes: maxDerivationSize });
  }

  /** Returns a derivation of at most `allowance.nodes` figures, and subtracts its size from that allowance. */
  private derive(name: string, language: Language, allowance: { nodes: number }): Derivation | undefined {
    const key = `${language} ${name}`;
    const cachedTree = this.derivationCache.get(key);
    if (cachedTree !== undefined && cachedTree.nodes <= allowance.nodes) {
      allowance.nodes -= cachedTree.nodes;
      return cachedTree.tree;
    }
    const nodesBefore = allowance.nodes;
    const tree = this.deriveUncached(name, language, allowance);
    if (tree !== undefined && allowance.nodes > 0)
      this.derivationCache.set(key, { tree, nodes: nodesBefore - allowance.nodes });
    return tree;
  }

  private deriveUncached(
    name: string,
    language: Language,
    allowance: { nodes: number },
  ): Derivation | undefined {
    const value = this.value(name);
    if (value === undefined || allowance.nodes === 0) return undefined;
    allowance.nodes--;
    const format = (text: Template | string) =>
      typeof text === 'string' ? text : render({ template: text, args: {} }, language);
    const entry = this.entries.get(name);
    const given = this.given.get(name);
    const used = entry ? [...new Set(entry.expressions.flatMap(namesIn))] : (given?.from ?? []);
    const children = used.flatMap((one) => this.derive(one, language, allowance) ?? []);
    const source = format(entry?.source ?? given?.source ?? '');
    return {
      name,
      ...value,
      title: format(entry?.title ?? this.inputs.get(name)?.title ?? verbatim(name)),
      // If an input was computed in code, it has children but no expression. Show its source instead.
      expression: entry?.text ?? (children.length === 0 ? '' : source),
      source,
      explanation: format(entry?.explanation ?? ''),
      children,
    };
  }

  private computeValue(name: string): FormulaValue | undefined {
    const unit = this.entries.get(name)?.unit ?? this.inputs.get(name)?.unit;
    if (unit === undefined) return undefined;
    if (!this.entries.has(name)) {
      const given = this.given.get(name)?.value;
      const fixedAt = this.fixedPointOf(name);
      return given && { ...(fixedAt === undefined ? given : exactly(given[fixedAt])), unit };
    }
    const { factor } = unitOf(unit);
    const mid = Number(this.column(name, 'middle'));
    if (!Number.isFinite(mid)) return undefined;
    let range: Interval | undefined;
    const rangeEnd = (which: keyof Interval) => {
      range ??= rangeOf(this.column(name, 'samples'), mid);
      return range[which] / factor;
    };
    return {
      get low() {
        return rangeEnd('low');
      },
      mid: mid / factor,
      get high() {
        return rangeEnd('high');
      },
      unit,
    };
  }

  /** Returns the column of a name in bytes, seconds, cores or dollars: only its middle value, or all its samples. */
  private column(name: string, mode: 'middle' | 'samples'): SampleColumn {
    const cachedColumn = this.columns[mode].get(name);
    if (cachedColumn !== undefined) return cachedColumn;
    // This placeholder breaks cycles: a name that depends on itself reads NaN and has no value.
    this.columns[mode].set(name, Number.NaN);
    const unit = this.entries.get(name)?.unit ?? this.inputs.get(name)?.unit;
    const [low = Number.NaN, mid = low, high = low] =
      unit === undefined ? [] : this.rangeColumns(name, unit, mode);
    // Use one point of the range if `sampling` fixes the name, if only the middle is wanted, or if both ends are equal.
    // Otherwise draw random samples.
    const fixedAt =
      this.fixedPointOf(name) ?? (mode === 'middle' || Object.is(low, high) ? 'mid' : undefined);
    const column =
      fixedAt === undefined
        ? drawSamples({ name: this.given.get(name)?.drawnAs ?? name, unit, low, mid, high }, this.sampling)
        : fixedAt === 'mid'
          ? mid
          : high;
    this.columns[mode].set(name, column);
    return column;
  }

  /** Returns `mid` or `high` if `sampling` holds the name at that point of its range, or undefined if the name varies. */
  private fixedPointOf(name: string): 'mid' | 'high' | undefined {
    if (this.sampling.raised?.has(name)) return 'high';
    return this.sampling.pinned.has(name) ? 'mid' : undefined;
  }

  /**
   * Returns a name's low, middle and high columns. Returns one column for a single expression, or if only the middle is
   * needed. Returns none for an unknown name.
   */
  private rangeColumns(name: string, unit: string, mode: 'middle' | 'samples'): SampleColumn[] {
    const entry = this.entries.get(name);
    const needsOnlyMiddle = mode === 'middle' && !this.sampling.raised?.has(name);
    if (entry !== undefined) {
      return (
        needsOnlyMiddle && entry.expressions.length > 1 ? entry.expressions.slice(1, 2) : entry.expressions
      )
        .map(readExpression)
        .map((parsed) =>
          parsed.ok ? parsed.expression.evaluate((used) => this.column(used, mode)) : Number.NaN,
        );
    }
    const { value: given, restOf } = this.given.get(name) ?? {};
    if (restOf !== undefined) return [columnOperators.subtract(1, this.column(restOf, mode))];
    const { factor } = unitOf(unit);
    if (given === undefined) return [];
    // Avoid reading `low` and `high` for a middle value: they may be getters that trigger sampling.
    return needsOnlyMiddle
      ? [given.mid * factor]
      : [given.low * factor, given.mid * factor, given.high * factor];
  }
}

/**
 * Returns the formulas by name, with the overrides applied. It is cached because a search builds hundreds of sheets
 * from the same formulas.
 */
const entriesOf = rememberedPair((formulas: readonly Formula[], overrides: readonly Override[]) => {
  const overridesByName = new Map(overrides.map((override) => [override.name, override]));
  const entries = new Map<string, Entry>();
  for (const formula of formulas) {
    const override = overridesByName.get(formula.name);
    entries.set(formula.name, override ? entryOf(formula, override) : defaultEntryOf(formula));
  }
  return entries;
});

const defaultEntryOf = remembered((formula: Formula) => entryOf(formula, undefined));

function entryOf(formula: Formula, override: Override | undefined): Entry {
  const { name, unit, title } = formula;
  const expression = override?.expression ?? formula.expression;
  const parts =
    typeof expression === 'string' ? [expression] : [expression.low, expression.mid, expression.high];
  // Ignore an override that does not parse. The `check` command reports it in the plan.
  if (override !== undefined && !parts.every((part) => readExpression(part).ok))
    return entryOf(formula, undefined);
  const text =
    typeof expression === 'string' ? expression : `${expression.mid} (${expression.low}–${expression.high})`;
  const explanation = override === undefined ? formula.explanation : noExplanation;
  const source = override === undefined ? formula.source : override.source;
  return { name, unit, title, explanation, source, text, expressions: parts };
}
