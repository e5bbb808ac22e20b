/** Builds the summary of the `simulate` command. All times count from the first event. */

import { message, tr } from '../../base/messages/message';
import type { SimulateResult } from '../../model/results/results';
import type { Summary } from '../summary';
import { type SummaryOptions, summaryOf } from './parts';
import { isHypothetical } from './simulate/actions';
import { simulateKeyFigures } from './simulate/key-figures';
import { simulateSections } from './simulate/sections';
import { simulateStatements } from './simulate/statements';
import { simulationTitle } from './simulate/title';

const messages = {
  ifItHappens: tr('If this happens'),
  events: tr('the events'),
  stores: tr('each store’s figures'),
};

export function simulateSummary(result: SimulateResult, options: SummaryOptions): Summary {
  const { language } = options;
  const { cluster, scenario, events, mistake } = result;
  // Errors that the mistake explains need no warning of their own.
  const { errors: _, ...withoutErrors } = result;
  return summaryOf(mistake?.errorsLeft === 0 ? withoutErrors : result, options, {
    subject: [cluster, scenario ?? simulationTitle(result, language)],
    statements: simulateStatements(result, options),
    keyFigures: () => simulateKeyFigures(result),
    todoTitle: isHypothetical(result) ? messages.ifItHappens : undefined,
    isUrgent: true,
    sections: () => simulateSections(result, language),
    more: [...(events.length > 0 ? [message(messages.events)] : []), message(messages.stores)],
  });
}
