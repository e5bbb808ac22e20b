/** Counts the calls of a workload with V8's coverage. */
import { readFileSync } from 'node:fs';
import { type Profiler, Session } from 'node:inspector';
import { basename } from 'node:path';
import type { Counts } from './counts';

/**
 * One more call of these functions is a regression that the total may hide. They start the parser, describe a cluster,
 * simulate a repair and search for slips.
 */
const costlyFunctions = ['parseAllDocuments', 'describeAnew', 'repaired', 'slipsIn'];

/**
 * Runs a workload, and returns the calls of the functions in `bundle`. Node's own functions do not count, because they
 * differ by its version. Call this once in a new thread: caches and compiled code would lower the counts.
 */
export async function countsOf(name: string, bundle: string): Promise<Counts> {
  const text = readFileSync(bundle, 'utf8');
  const gone = costlyFunctions.filter((one) => !text.includes(` ${one}(`));
  if (gone.length > 0) throw new Error(`There is no function ${gone}. Rename it in tools/calls/counting.ts.`);

  const session = new Session();
  session.connect();
  session.post('Profiler.enable');
  // Without `detailed`, V8 optimizes nothing. With it, the report may omit a function that was optimized early enough.
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  /** Returns the counts since the last call. A session of the same thread answers at once. */
  const take = () => {
    let functions: Profiler.FunctionCoverage[] = [];
    session.post('Profiler.takePreciseCoverage', (_, { result }) => {
      functions = result.filter(({ url }) => url.endsWith(basename(bundle))).flatMap((one) => one.functions);
    });
    return functions;
  };

  const workload = (await import('./workloads')).workloads[name];
  if (workload === undefined) throw new Error(`There is no workload ${name}.`);
  await workload(take);
  const functions = take();
  const calls = (some: readonly Profiler.FunctionCoverage[]) =>
    some.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
  const named = costlyFunctions.map((one) => [
    one,
    calls(functions.filter(({ functionName }) => functionName === one)),
  ]);
  return { all: calls(functions), ...Object.fromEntries(named) };
}
