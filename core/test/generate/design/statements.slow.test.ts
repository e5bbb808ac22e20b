import { strict as assert } from 'node:assert';
import { formatIn } from '#core/base/messages/message';
import { designTitle } from '#core/present/summaries/design/comparison';
import { stated } from '../../stated';
import { ask, catalogue, designed, screenOf } from './wishes';

const nineStores = 'workload: { data: 7.5 TB, qps: 40k }\nobjectives: { survive: zone }\n';
const brief = { onlyCheapest: false, isBrief: true };

describe('the first screen of design', () => {
  const rows = [
    [
      'a design with two alternatives',
      nineStores,
      undefined,
      'load | tikv-count tidb-count | write cheaper safer |  | costly-guess costly-guess',
    ],
    [
      'a written design that may be too small',
      nineStores,
      'cheapest',
      'shortage load | tikv-count tidb-count | check recommended |  | ',
    ],
    [
      'a budget that allows no design',
      `workload: { data: 1 TB, qps: 1k }\nobjectives: { budget: 100 USD/month }\n${catalogue}`,
      undefined,
      'ruled-out |  | relax instead |  | ',
    ],
  ] as const;
  for (const [name, plan, written, ids] of rows)
    it(`has the statements for ${name}`, () => {
      const { result } = designed(plan, { ...brief, written });
      const { reason, why, todo, also, assumed } = screenOf(result, 'first', written && 'out');
      const parts = [reason, why, todo, also, assumed].map((lines) => lines.map(({ id }) => id).join(' '));
      assert.equal(parts.join(' | '), ids);
    });

  const small = 'workload: { data: 200 GB, qps: 1k }\nobjectives: { survive: zone }\n';
  const machine = (more: string) =>
    `catalogue: [{ name: box, cpu: 16, memory: 64 GiB, disk: 2 TB, price: 900 USD/month${more} }]`;

  it('writes the shared machines that it offers, with the workload and the machine type', () => {
    const answer = ask(small + machine(''), { ...brief, written: 'shared' });
    assert.ok(answer.ok);
    const { result, files } = answer.result;
    assert.match(stated(result, 'shared-layout'), /`--choose shared`/);
    assert.equal(result.designs.at(-1)?.nodes.find(({ component }) => component === 'tikv')?.count, 3);
    assert.match(files.at(-1)?.[1]?.text ?? '', /qps: 1k[\s\S]*64 GiB/);
    assert.match(result.written?.outcome.headline ?? '', /survive/);
    assert.doesNotMatch(result.written?.outcome.reason ?? '', /survive/);
  });

  it('gives the figures of a refusal', () => {
    // Three replicas take three machines.
    const { reason } = screenOf(designed(small + machine(', available: 2')).result);
    assert.match(reason[0]?.text ?? '', /at least 3 machines of the type “box”, and only 2 are available/);
  });

  it('calls no design the cheapest if one with fewer stores costs less', () => {
    const { result } = designed(nineStores, brief);
    assert.deepEqual(
      result.designs.map((design) => designTitle(design, result, formatIn('en'))),
      ['No margin', 'Recommended', '5 replicas', 'Fewer TiKV'],
    );
  });
});
