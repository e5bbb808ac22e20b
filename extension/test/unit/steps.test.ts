import { strict as assert } from 'node:assert';
import type { Control } from '../../../server/src/protocol/what-if';
import { choose, controlPosition } from '../../webview/live/steps';

const step = (value: number) => ({ value, text: value < 1 ? `${value * 1000} GB` : `${value} TB` });

/** Returns a disk control with the steps 500 GB, 1 TB, 2 TB and 4 TB. */
function disk(present: number | null, shown: string): Control {
  return { name: 'disk', steps: [0.5, 1, 2, 4].map(step), start: 2, present, presentText: shown, shown };
}

describe('a control of What if', () => {
  // `steps` marks the control's position: `[2]` if it has a value, and `(2)` if not. `oldValueText` is the label of the
  // files' value.
  const rows: readonly [
    what: string,
    control: Control,
    chosen: number | undefined,
    steps: string,
    before: string,
  ][] = [
    ['stands at the value of the files', disk(2, '2 TB'), undefined, '0.5 1 [2] 4', '2 TB'],
    ['has no value where the files have none', disk(null, '?'), undefined, '0.5 1 (2) 4', '?'],
    ['names a unit once', disk(2, '2 TB'), 4, '0.5 1 2 [4]', '2'],
    ['names two units', disk(2, '2 TB'), 0.5, '[0.5] 1 2 4', '2 TB'],
    ['keeps both units of a range', disk(null, '1 TB–2 TB'), 4, '0.5 1 2 [4]', '1 TB–2 TB'],
    ['keeps a value that an edit took from its steps', disk(2, '2 TB'), 3, '0.5 1 2 [3] 4', '2'],
  ];
  for (const [what, control, value, steps, before] of rows) {
    it(what, () => {
      const found = controlPosition(control, value === undefined ? {} : { disk: step(value) });
      const marked = found.steps.map((controlStep, index) =>
        index !== found.currentIndex
          ? controlStep.value
          : found.isSet
            ? `[${controlStep.value}]`
            : `(${controlStep.value})`,
      );
      assert.deepEqual([marked.join(' '), found.oldValueText], [steps, before]);
    });
  }

  it('records no choice at the files’ value, stops at its ends, and leaves the other controls unchanged', () => {
    const chosen = { data: step(9), disk: step(4) };
    assert.deepEqual(
      [1, 2, 4].map((at) => choose(disk(2, '2 TB'), chosen, at)),
      [{ data: step(9), disk: step(1) }, { data: step(9) }, chosen],
    );
  });
});
