import { change, difference } from './change';
import { costs, design } from './design';
import { failure } from './failure';
import { lossVerdict } from './loss-verdict';
import { plan } from './plan';
import { report } from './report';
import { safeCounts } from './safe-counts';
import { survival } from './survival';
import { takeDowns } from './take-downs';
import { tree } from './tree';
import { verdict } from './verdict';
import { whatIf } from './what-if';

/**
 * The long work of the language server. Whatever may take more than 50 ms is here, since all of it runs in a worker where
 * there is one. Each is a generator, so that it can be given up between two steps; a number that it yields is the share
 * that is done, and a promise is waited for. What it is asked and what it answers is plain data: paths, names, texts.
 */
export const works = {
  verdict,
  survival,
  failure,
  lossVerdict,
  takeDowns,
  report,
  plan,
  change,
  difference,
  design,
  costs,
  safeCounts,
  tree,
  whatIf,
};

export type Work = keyof typeof works;
export type AskedOf<W extends Work> = Parameters<(typeof works)[W]>[1];
export type AnswerOf<W extends Work> =
  ReturnType<(typeof works)[W]> extends Generator<unknown, infer Answer> ? Answer : never;
