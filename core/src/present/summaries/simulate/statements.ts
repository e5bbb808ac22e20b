/** Lists everything that `simulate` says in words. The remarks of `answers/simulate/remarks.ts` are among it. */

import { assumedDataNote } from '../../../answers/conditions/assumed-data';
import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { SimulateResult } from '../../../model/results/results';
import { remarksOf } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';
import { repairStatements, type SummaryOptions, statementsOf } from '../parts';
import { actionStatements } from './actions';
import { withFallbackAction } from './fallback-action';
import { figureStatements } from './figures';
import { loadStatements } from './load';
import { networkStatements } from './network';
import { withReason } from './reason';
import { repairCauses } from './repair';
import { writeCauses } from './writes';

const messages = {
  mistake: tr('The cause is in {place}. {finding}'),
  guessedZones: tr('The figures rest on guessed zones, and may be far off.'),
  unplaced: tr('The location of {roles} is unknown. If the failure hits them too, the service may stop.'),
  oneMet: tr('The scenario’s expectation is met.'),
  allMet: tr('Every expectation of the scenario is met.'),
  oneMissed: tr('The scenario’s only expectation is missed.'),
  missed: tr('The simulation misses {missed} of the scenario’s {count} expectations.'),
  unmet: tr('The scenario expects `{text}`, but the simulation gives {got}.'),
};

export function simulateStatements(result: SimulateResult, options: SummaryOptions): Statement[] {
  const { outcome, outage, mistake, verdict, unplaced, timeAssumes, writes } = result;
  const statements = withReason(result, [
    ...figureStatements(result),
    ...statementsOf({ id: 'outage', topic: 'cause:outage', part: 'why', rank: 'vital' }, outage?.sentence),
    ...statementsOf({ id: 'restart', topic: 'cause:restart', part: 'why', rank: 'vital' }, verdict.cause),
    ...statementsOf(
      { id: 'mistake', topic: 'cause:mistake', part: 'why', rank: 'vital', source: mistake },
      mistake &&
        message(messages.mistake, { place: `${mistake.path}:${mistake.line + 1}`, finding: mistake.message }),
    ),
    ...networkStatements(result),
    ...remarksOf(result).filter(({ topic }) => topic !== 'leaders'),
    ...writeCauses(result),
    ...statementsOf(
      writes?.growth?.month === null
        ? { id: 'growth', topic: 'growth', part: 'why' }
        : { id: 'growth-limit', topic: 'growth', part: 'why', rank: 'main' },
      writes?.growth?.sentence,
    ),
    ...repairCauses(result),
    ...loadStatements(result),
    ...remarksOf(result).filter(({ topic }) => topic === 'leaders'),
    ...expectationStatements(result),
    ...actionStatements(result, options),
    ...repairStatements(result),
    ...(result.companions ?? []).flatMap(({ role, sentence }) =>
      statementsOf({ id: 'companion', topic: `cause:${role}`, part: 'also', rank: 'main' }, sentence),
    ),
    ...statementsOf(
      { id: 'unplaced', topic: 'zones:unplaced', part: 'assumed', rank: 'vital' },
      unplaced.length > 0 && message(messages.unplaced, { roles: listOf(unplaced) }),
    ),
    ...statementsOf(
      { id: 'lacks-zones', topic: 'zones:pods', part: 'assumed', rank: 'vital' },
      result.now?.lacksZones && message(messages.guessedZones),
    ),
    // Measuring is nothing to do during a failure, so it stands with the assumptions.
    ...statementsOf(
      { id: 'measure-guess', topic: 'measurements:how', part: 'assumed', rank: 'vital' },
      outcome.guess?.advice,
    ),
    ...statementsOf(
      { id: 'assumed-data', topic: 'data', part: 'assumed', rank: 'main' },
      timeAssumes && assumedDataNote(timeAssumes),
    ),
  ]);
  return withFallbackAction(result, statements);
}

/** Counts the expectations of a scenario, and names each missed one that the headline does not. */
function expectationStatements({ expect, scenario = '', outcome }: SimulateResult): Statement[] {
  const missed = expect.filter(({ ok }) => !ok);
  const [one, several] =
    missed.length === 0 ? [messages.oneMet, messages.allMet] : [messages.oneMissed, messages.missed];
  return [
    ...statementsOf(
      { id: 'expectations', topic: 'expect', part: 'why', rank: missed.length === 0 ? 'main' : 'detail' },
      expect.length > 0 &&
        message(expect.length === 1 ? one : several, { missed: missed.length, count: expect.length }),
    ),
    ...missed.slice(outcome.decidedBy === 'expect' ? 1 : 0).map(
      ({ title, got, line }): Statement => ({
        id: 'missed-expectation',
        topic: `expect:${line}`,
        part: 'also',
        rank: 'main',
        status: 'failed',
        text: message(messages.unmet, { text: title, got }),
        source: { path: scenario, line },
      }),
    ),
  ];
}
