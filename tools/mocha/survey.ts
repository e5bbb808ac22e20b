/** Lets a property try all its cases, and then lists its failures by kind. `SURVEY=1` switches it on. */
import * as fc from 'fast-check';
import { changingOutcomes } from './runs';

/** Two failures are of one kind if the first lines of their messages differ only in numbers. */
function kindOf(error: unknown): string {
  const [firstLine = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  return firstLine.replace(/\d+(?:[.,]\d+)*/g, 'N').slice(0, 160);
}

/** Hides each failure from fast-check, which would stop at it, and throws one report at the end. Nothing is shrunk. */
export const survey: fc.Plugin<unknown> = () => {
  const kinds = new Map<string, { count: number; readonly example: string }>();
  let tried = 0;
  return {
    decorateRun: changingOutcomes((outcome, value) => {
      if (fc.PreconditionFailure.isFailure(outcome)) return outcome;
      tried += 1;
      if (outcome === null) return null;
      const name = kindOf(outcome.error);
      const kind = kinds.get(name) ?? { count: 0, example: `${fc.stringify(value)}\n${outcome.error}` };
      kinds.set(name, { ...kind, count: kind.count + 1 });
      return null;
    }),
    onAllRunsComplete: () => {
      const reports = [...kinds]
        .sort(([, a], [, b]) => b.count - a.count)
        .map(([name, { count, example }]) => `${count} of ${tried}: ${name}\nThe first is ${example}`);
      if (reports.length > 0) throw new Error(reports.join('\n\n'));
    },
  };
};
