import type { SummaryOptions } from '#core/answers/summary/parts';
import { toJson } from '#core/model/results/json';
import type { Warned } from '#core/model/results/results';
import type { Summary } from '#core/model/results/summary';
import type { Call } from '../command';
import { summaryText } from './summary-text';
import { tellWarnings } from './warnings';

/** The flags that say which cluster is meant. */
const inputFlags = ['state', 'cluster', 'cluster-version'];

/** Prints an answer as JSON or as its summary, after its warnings. */
export function printAnswer<Result extends Warned>(
  call: Call,
  result: Result,
  summarize: (result: Result, options: SummaryOptions) => Summary,
  all = call.flags.has('all'),
): void {
  const { flags, paths, language, style, terminal } = call;
  tellWarnings(result, call);
  const input = [
    ...paths,
    ...inputFlags.flatMap((name) => flags.all(name).flatMap((value) => [`--${name}`, value])),
  ];
  terminal.out(
    flags.text('format') === 'json'
      ? toJson(result)
      : summaryText(summarize(result, { language, input }), { style, language, all }),
  );
}
