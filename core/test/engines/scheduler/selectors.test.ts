import { strict as assert } from 'node:assert';
import { refusalOfEmpty } from '#core/engines/scheduler/filters';
import type { Pod } from '#core/engines/scheduler/model';
import { meets } from '#core/engines/scheduler/selectors';

describe('selectors and tolerations', () => {
  for (const [value, operator, expected] of [
    ['10', 'Gt', true],
    ['2', 'Gt', false],
    ['2.5', 'Gt', false],
    ['1', 'Lt', true],
    ['', 'Lt', false],
  ] as const)
    it(`compare only integers: "${value}" ${operator} 2 is ${expected}`, () => {
      assert.equal(meets({ key: 'disks', operator, values: ['2'] }, value), expected);
    });

  for (const [closed, key, starts] of [
    ['cordoned', '', true],
    ['cordoned', 'node.kubernetes.io/unschedulable', true],
    ['cordoned', 'dedicated', false],
    ['not-ready', '', false],
  ] as const)
    it(`${starts ? 'open' : 'do not open'} a ${closed} Node to a Pod that tolerates ${key || 'everything'}`, () => {
      const pod: Pod = {
        namespace: '',
        labels: new Map(),
        allowedNodes: [[]],
        cpuCores: 0,
        memoryBytes: 0,
        affinity: [],
        antiAffinity: [],
        spread: [],
        tolerations: [{ key, operator: 'Exists', value: '', effect: '' }],
      };
      assert.equal(!refusalOfEmpty(pod, { name: 'a', labels: new Map(), closed }), starts);
    });
});
