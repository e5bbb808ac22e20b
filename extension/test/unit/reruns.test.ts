import { strict as assert } from 'node:assert';
import { mock } from 'node:test';
import { Reruns } from '../../src/reruns';

/**
 * Runs comma-separated steps, such as `change a, pause`. Returns who was asked to simulate which topology. A run that
 * was aborted afterwards is in brackets.
 */
function run(steps: string): string {
  const timers = new Set<() => void>();
  mock.method(globalThis, 'setTimeout', (end: () => void) => timers.add(end) && end);
  mock.method(globalThis, 'clearTimeout', (end: () => void) => timers.delete(end));
  const asked: { readonly text: string; readonly signal?: AbortSignal }[] = [];
  let inReport = '';
  const reruns = new Reruns({
    passToReport: (topology) => topology === inReport && asked.push({ text: `report ${topology}` }) > 0,
    rerun: async (topology, signal) => void asked.push({ text: `alone ${topology}`, signal }),
  });
  const gestures: Readonly<Record<string, (topology: string) => void>> = {
    change: (topology) => reruns.changed(topology),
    click: (topology) => reruns.begunInReport(topology),
    clear: (topology) => reruns.cancel(topology),
    show: (topology) => {
      inReport = topology;
    },
    hide: (topology) => {
      inReport = '';
      reruns.leftByReport(topology);
    },
    pause: () => {
      for (const end of timers) end();
      timers.clear();
    },
  };
  for (const [name = '', topology = ''] of steps.split(', ').map((step) => step.split(' '))) {
    assert.ok(name in gestures, name);
    gestures[name]?.(topology);
  }
  mock.restoreAll();
  return asked.map(({ text, signal }) => (signal?.aborted ? `(${text})` : text)).join(', ');
}

describe('the reruns of a simulation that is shown in the files', () => {
  const rows: readonly (readonly [steps: string, asked: string])[] = [
    ['change a', ''],
    ['change a, change a, change a, pause', 'alone a'],
    ['change a, pause, change a, pause', '(alone a), alone a'],
    ['change a, change b, pause', 'alone a, alone b'],
    ['show a, change a, pause', 'report a'],
    ['show b, change a, pause', 'alone a'],
    ['show a, hide a, pause', ''],
    ['show a, hide a, change a, pause', 'alone a'],
    // The report may be hidden before it has answered.
    ['show a, change a, hide a, pause', 'report a, alone a'],
    ['show a, click a, hide a, pause', 'alone a'],
    ['show a, click a, hide a, pause, show a, hide a, pause', 'alone a'],
    ['change a, pause, show a, click a', '(alone a)'],
    ['change a, clear a, pause', ''],
    ['change a, pause, clear a', '(alone a)'],
    ['show a, click a, clear a, hide a, pause', ''],
  ];
  for (const [steps, asked] of rows) it(`${steps}: asks “${asked}”`, () => assert.equal(run(steps), asked));
});
