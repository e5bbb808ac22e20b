/** Counts the calls of some functions with V8's debugger, so that the product needs no counters. */

import { Session } from 'node:inspector/promises';
import { insideWorker } from '../server-here';

/** The callers of each call, by the thread of a server that runs inside the test's process. */
type Calls = Record<'main' | 'worker', Error[]>;

export class CallCounter {
  private readonly session = new Session();
  private calls: Calls = { main: [], worker: [] };

  static async of(functions: readonly object[]): Promise<CallCounter> {
    const counter = new CallCounter();
    const { session } = counter;
    // Only a failing test reads the stacks, because that loads the source map of all tests.
    const note = () =>
      void counter.calls[insideWorker.getStore() ? 'worker' : 'main'].push(new Error('called'));
    Object.assign(globalThis, { counted: { functions, note } });
    session.connect();
    await session.post('Debugger.enable');
    for (const index of functions.keys()) {
      const { result } = await session.post('Runtime.evaluate', {
        expression: `counted.functions[${index}]`,
      });
      // The condition is never true, so the debugger never pauses.
      await session.post('Debugger.setBreakpointOnFunctionCall', {
        objectId: result.objectId,
        condition: 'globalThis.counted.note()',
      });
    }
    return counter;
  }

  /** Returns the calls since the last time. */
  take(): Calls {
    const { calls } = this;
    this.calls = { main: [], worker: [] };
    return calls;
  }

  stop(): void {
    this.session.disconnect();
    Reflect.deleteProperty(globalThis, 'counted');
  }
}
