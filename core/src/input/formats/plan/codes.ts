/** What the reader of plans reports, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

const rest = 'objectives:\n  survive: host\n';
const plan = (data: string) => `workload:\n${data}${rest}`;
const formula = (line: string) => `${plan('  data: 500 GB\n')}formulas:\n  ${line}\n`;

const sources = ['Regionwise: schemas/plan.schema.json'];

const leftOut = tr(
  'Regionwise ignores what it cannot read, so the answer would be for another plan than the one you meant.',
);

export const planDescribed: readonly Described[] = [
  {
    code: 'plan/unknown-key',
    severity: 'error',
    title: tr('A key that plans do not have'),
    why: leftOut,
    sources,
    example: { bad: plan('  dta: 500 GB\n'), good: plan('  data: 500 GB\n') },
  },
  {
    code: 'plan/wrong-type',
    severity: 'error',
    title: tr('A list, a map or a value where another kind is expected'),
    why: leftOut,
    sources,
    example: {
      bad: plan('  tables:\n    name: orders\n'),
      good: plan('  tables:\n    - name: orders\n'),
    },
  },
  {
    code: 'plan/bad-quantity',
    severity: 'error',
    title: tr('A quantity that is not valid or not possible'),
    why: tr(
      'GB is not GiB, and Gb is neither. Regionwise guesses no unit: a slip of it changes an answer by a factor of eight or a thousand.',
    ),
    sources,
    example: { bad: plan('  data: 500 Gb\n'), good: plan('  data: 500 GB\n') },
  },
  {
    code: 'plan/wrong-dimension',
    severity: 'error',
    title: tr('A quantity of another kind'),
    why: leftOut,
    sources,
    example: {
      bad: plan('  data: 500 GB\n  growth: 20 %\n'),
      good: plan('  data: 500 GB\n  growth: 20 %/year\n'),
    },
  },
  {
    code: 'plan/bad-interval',
    severity: 'error',
    title: tr('An interval that is none'),
    why: tr('An uncertain quantity has a low, a most likely and a high value, in this order.'),
    sources,
    example: {
      bad: plan('  data: { low: 800 GB, mid: 500 GB, high: 1 TB }\n'),
      good: plan('  data: { low: 400 GB, mid: 500 GB, high: 1 TB }\n'),
    },
  },
  {
    code: 'plan/bad-value',
    severity: 'error',
    title: tr('A value that is not among those allowed'),
    why: leftOut,
    sources,
    example: {
      bad: plan('  data: 500 GB\n  replicaRead: closest-replica\n'),
      good: plan('  data: 500 GB\n  replicaRead: closest-replicas\n'),
    },
  },
  {
    code: 'plan/unknown-formula',
    severity: 'error',
    title: tr('A formula that there is not'),
    why: tr('A formula is overridden by its name; another name overrides nothing.'),
    sources,
    example: {
      bad: formula('space_amplificaton: 1.4'),
      good: formula('space_amplification: 1.4'),
    },
  },
  {
    code: 'plan/bad-formula',
    severity: 'error',
    title: tr('A formula that cannot be computed'),
    why: tr(
      'An expression holds numbers with units, names of inputs and formulas, + - * / ^, comparisons with ? : and a few functions; it measures what the formula measures, and no formula needs itself.',
    ),
    sources,
    example: { bad: formula('gc_lag: 30 min + 5 GB'), good: formula('gc_lag: 30 min + 5 s') },
  },
];
